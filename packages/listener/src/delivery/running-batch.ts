import type { Delivery } from "./delivery.ts";
import { WorkItem } from "./work-item.ts";

/** The input of one handler call. `Owner` is the type of a batch's partitions. */
export type Work<Owner = unknown> = Delivery | RunningBatch<Owner>;

/**
 * Several deliveries in one handler call, with key order or batches that fill. It has the call's
 * attempt, signal and slot, and ends with the call. Each member then gets its own verdict.
 */
export class RunningBatch<Owner = unknown> extends WorkItem {
  /** The members of each partition, in offset order. */
  readonly parts: ReadonlyMap<Owner, readonly Delivery[]>;
  /** The members of all parts, in the order in which the handler gets them. */
  readonly members: readonly Delivery[];

  constructor(parts: ReadonlyMap<Owner, readonly Delivery[]>) {
    const lists = [...parts.values()];
    const { record, pastAttempts, holdCount, failure, beganMs } = lists[0]![0]!;
    super(record);

    this.parts = parts;
    this.members = lists.length === 1 ? lists[0]! : lists.flat();
    this.pastAttempts = pastAttempts;
    this.holdCount = holdCount;
    this.failure = failure;
    this.beganMs = beganMs;
  }

  /** Orders a batch of retries among the other retries of its partition. */
  get nextOffset(): number {
    return this.#first.nextOffset;
  }

  /** The first member's calls are counted too, so that its next call aborts this one's signal. */
  override beginAttempt(): void {
    super.beginAttempt();
    this.#first.beginAttempt();
    this.callCount = this.#first.callCount;
  }

  override signalOf(callCount: number): AbortSignal {
    return callCount === this.#first.callCount ? this.signal : AbortSignal.abort();
  }

  /** A batch blocks each of its partitions, so the first member of each can become stuck. */
  override markBegun(nowMs: number): void {
    super.markBegun(nowMs);
    for (const [first] of this.parts.values()) first!.markBegun(nowMs);
  }

  get #first(): Delivery {
    return this.members[0]!;
  }
}

/** Returns the work for some deliveries of one partition. A single one needs no batch. */
export function workOf<Owner>(owner: Owner, members: readonly Delivery[]): Work<Owner> {
  return members.length === 1 ? members[0]! : new RunningBatch(new Map([[owner, members]]));
}
