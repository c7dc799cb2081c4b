import { errorByCode, type ErrorName } from "@naru/protocol";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";

/** Fraction of a block after which the next one is prefetched. Kafka uses the same value. */
const PREFETCH_AT = 0.9;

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
  #used = 0;
  /** The request for the next block, pending or completed. */
  #next: Promise<ErrorName | undefined> | undefined;
  #ready: Block | undefined;

  constructor(
    controller: Pick<ControllerChannel, "request">,
    identity: () => { readonly brokerId: number; readonly brokerEpoch: number },
  ) {
    this.#controller = controller;
    this.#identity = identity;
  }

  async next(): Promise<number | ErrorName> {
    for (;;) {
      const producerId = this.take();
      if (producerId !== undefined) return producerId;
      const error = await this.#request();
      if (error !== undefined) return error;
    }
  }

  /** Returns the next id without waiting, or undefined if none is available. */
  take(): number | undefined {
    if (this.#used >= this.#block.length && !this.#switchToNextBlock()) return undefined;
    const producerId = this.#block.first + this.#used;
    this.#used += 1;
    if (this.#used >= this.#block.length * PREFETCH_AT) void this.#request();
    return producerId;
  }

  /** Resolves when `take` can return an id, or when the allocation has failed. */
  async untilAvailable(): Promise<void> {
    if (this.#used >= this.#block.length) await this.#request();
  }

  #switchToNextBlock(): boolean {
    if (this.#ready === undefined) return false;
    this.#block = this.#ready;
    this.#used = 0;
    this.#ready = undefined;
    this.#next = undefined;
    return true;
  }

  #request(): Promise<ErrorName | undefined> {
    this.#next ??= this.#allocate().then((block) => {
      if (typeof block !== "string") {
        this.#ready = block;
        return undefined;
      }
      this.#next = undefined;
      return block;
    });
    return this.#next;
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
