import type { ShareConsumer, ShareRecord } from "@naru/client";
import { deferred, messageOf, toError } from "@naru/runtime";
import type { ContainerOptions } from "../delivery/container-options.ts";
import { Delivery, recordsOf } from "../delivery/delivery.ts";
import type { Outcome, PlainProcess } from "../delivery/work-queue.ts";
import type { DeliveryLimit } from "./delivery-limit.ts";
import type { HandlerSlots } from "./handler-slots.ts";

/** The options of a container that reads from a share group. */
export interface ShareContainerOptions extends Omit<ContainerOptions, "process"> {
  readonly process: PlainProcess;
  /** undefined if the listener has no dead-letter topic. */
  readonly deliveryLimit: DeliveryLimit | undefined;
}

interface ShareDeliveriesOptions extends ShareContainerOptions {
  readonly shareConsumer: ShareConsumer;
  readonly slots: HandlerSlots;
  /** Called when a delivery has ended. */
  readonly onEnded: () => void;
}

/**
 * Processes acquired records and acknowledges them. A record keeps its lock between attempts,
 * because a release has no backoff and uses up one of the group's delivery attempts.
 */
export class ShareDeliveries {
  /** The size of the keys and values that are being processed or wait for a retry. */
  sizeBytes = 0;
  readonly #options: ShareDeliveriesOptions;
  readonly #open = new Map<Delivery, Promise<void>>();
  /** The functions that end the running backoffs early. */
  readonly #backoffs = new Set<() => void>();
  #isDraining = false;

  constructor(options: ShareDeliveriesOptions) {
    this.#options = options;
  }

  get open(): Iterable<Delivery> {
    return this.#open.keys();
  }

  /** Starts processing records of one partition. */
  add(records: readonly ShareRecord[]): void {
    const { isBatch, deliveryLimit } = this.#options;
    const batch: ShareRecord[] = [];
    for (const record of records) {
      if (isBatch && deliveryLimit?.isReachedBy(record) !== true) batch.push(record);
      else this.#start(deliveryOf([record]));
    }
    if (batch.length > 0) this.#start(deliveryOf(batch.toSorted((a, b) => a.offset - b.offset)));
  }

  /** Waits for the running handlers. Records that wait for an attempt are released. */
  async drain(): Promise<void> {
    this.#isDraining = true;
    for (const end of this.#backoffs) end();
    while (this.#open.size > 0) await Promise.all(this.#open.values());
  }

  #start(delivery: Delivery, retryAtMs?: number): void {
    const { shareConsumer, kafka, name, onEnded } = this.#options;
    const records = recordsOf(delivery) as readonly ShareRecord[];
    const sizeBytes = records.reduce((sum, record) => sum + sizeOf(record), 0);
    const run = async (): Promise<void> => {
      const outcome = await this.#attemptWhileLocked(delivery, records, retryAtMs).catch(
        (error: unknown) => {
          kafka.logger.error(
            `listener ${name}: releasing a record after an internal error. ${messageOf(error)}`,
          );
          return "stop" as const;
        },
      );
      this.#open.delete(delivery);
      this.sizeBytes -= sizeBytes;
      if (outcome === "done") void shareConsumer.accept(records);
      else if (outcome === "stop") void shareConsumer.release(records);
      else if ("retryAtMs" in outcome) this.#start(delivery, outcome.retryAtMs);
      else {
        const { left, verdict } = outcome;
        const failed = new Set(left.map(({ record }) => record));
        void shareConsumer.accept(records.filter((record) => !failed.has(record)));
        for (const each of left)
          this.#start(each, verdict === "stop" ? undefined : verdict.retryAtMs);
      }
      onEnded();
    };
    this.sizeBytes += sizeBytes;
    this.#open.set(delivery, run());
  }

  /** Makes one attempt. A lost lock aborts the handler's signal and frees its slot. */
  async #attemptWhileLocked(
    delivery: Delivery,
    records: readonly ShareRecord[],
    retryAtMs: number | undefined,
  ): Promise<Outcome> {
    const { slots, process, deliveryLimit } = this.#options;
    const lost = deferred<"stop">();
    const abandon = ({ target }: Event): void => {
      delivery.isAbandoned = true;
      delivery.endTry(toError((target as AbortSignal).reason));
      lost.resolve("stop");
    };
    // A release would archive a record on its last delivery, so its dead letter is still written.
    const isLast = deliveryLimit?.isReachedBy(delivery.record) === true;
    const attempt = async (): Promise<Outcome> => {
      const isCancelled = (this.#isDraining && !isLast) || records.some(({ lock }) => !lock.isHeld);
      return isCancelled ? "stop" : Promise.race([process(delivery), lost.promise]);
    };
    for (const { lock } of records) lock.signal.addEventListener("abort", abandon);
    try {
      if (retryAtMs !== undefined) await this.#backOff(retryAtMs, { lost: lost.promise, isLast });
      return await (isLast || this.#isDraining ? attempt() : slots.run(attempt));
    } finally {
      for (const { lock } of records) lock.signal.removeEventListener("abort", abandon);
    }
  }

  async #backOff(
    untilMs: number,
    { lost, isLast }: { lost: Promise<unknown>; isLast: boolean },
  ): Promise<void> {
    if (this.#isDraining && !isLast) return;
    const { clock } = this.#options.kafka.runtime;
    const { promise, resolve } = deferred<void>();
    const timer = clock.schedule(Math.max(0, untilMs - clock.monotonicMs()), resolve);
    this.#backoffs.add(resolve);
    await Promise.race([promise, lost]);
    this.#backoffs.delete(resolve);
    timer.cancel();
  }
}

function deliveryOf(records: readonly ShareRecord[]): Delivery {
  return new Delivery(records[0]!, { records }, records.at(-1)!.offset + 1);
}

function sizeOf({ serializedKeySize, serializedValueSize }: ShareRecord): number {
  return Math.max(0, serializedKeySize) + Math.max(0, serializedValueSize);
}
