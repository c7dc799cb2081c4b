import { errorByCode, type ErrorName } from "@naru/protocol";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";

/** Fraction of a block after which the next one is prefetched. Kafka uses the same value. */
const PREFETCH_FRACTION = 0.9;

interface Block {
  readonly first: number;
  readonly length: number;
}

/**
 * Assigns producer ids from blocks of 1,000 that the controller allocates to this broker. Ids that
 * are left in a block at a restart are never used.
 */
export class ProducerIds {
  readonly #controller: Pick<ControllerChannel, "request">;
  readonly #identity: () => { readonly brokerId: number; readonly brokerEpoch: number };
  #block: Block = { first: 0, length: 0 };
  #usedCount = 0;
  /** The request for the next block, pending or completed. */
  #nextBlockRequest: Promise<ErrorName | undefined> | undefined;
  #nextBlock: Block | undefined;

  constructor(
    controller: Pick<ControllerChannel, "request">,
    identity: () => { readonly brokerId: number; readonly brokerEpoch: number },
  ) {
    this.#controller = controller;
    this.#identity = identity;
  }

  async next(): Promise<number | ErrorName> {
    for (;;) {
      const producerId = this.tryNext();
      if (producerId !== undefined) return producerId;
      const error = await this.#request();
      if (error !== undefined) return error;
    }
  }

  /** Returns the next id without waiting, or undefined if none is available. */
  tryNext(): number | undefined {
    if (this.#usedCount >= this.#block.length && !this.#switchToNextBlock()) return undefined;
    const producerId = this.#block.first + this.#usedCount;
    this.#usedCount += 1;
    if (this.#usedCount >= this.#block.length * PREFETCH_FRACTION) void this.#request();
    return producerId;
  }

  /** Resolves when `tryNext` can return an id, or when the allocation has failed. */
  async untilAvailable(): Promise<void> {
    if (this.#usedCount >= this.#block.length) await this.#request();
  }

  #switchToNextBlock(): boolean {
    if (this.#nextBlock === undefined) return false;
    this.#block = this.#nextBlock;
    this.#usedCount = 0;
    this.#nextBlock = undefined;
    this.#nextBlockRequest = undefined;
    return true;
  }

  #request(): Promise<ErrorName | undefined> {
    this.#nextBlockRequest ??= this.#allocate().then((block) => {
      if (typeof block !== "string") {
        this.#nextBlock = block;
        return undefined;
      }
      this.#nextBlockRequest = undefined;
      return block;
    });
    return this.#nextBlockRequest;
  }

  async #allocate(): Promise<Block | ErrorName> {
    try {
      const response = await this.#controller.request(
        controllerCalls.allocateProducerIds,
        this.#identity(),
      );
      if (errorByCode(response.errorCode) === "NONE") {
        return { first: response.producerIdStart, length: response.producerIdLen };
      }
    } catch {
      // Falls through to the error below.
    }
    // Any failure to get a block is a retriable error for the client, as in Kafka.
    return "COORDINATOR_LOAD_IN_PROGRESS";
  }
}
