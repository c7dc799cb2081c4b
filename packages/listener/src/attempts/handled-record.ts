import type { Topic } from "@naru/client";
import { RecordData, type RecordParts } from "@naru/client/parts";
import type { Failure, RawRecord } from "../delivery/delivery.ts";
import type { WorkItem } from "../delivery/work-item.ts";
import { deliveryCountOf, type Attempt, type RecordPosition } from "../listener-record.ts";
import { deserializedParts } from "./deserialized-parts.ts";

/** The record for one call of a handler. */
export class HandledRecord extends RecordData implements Attempt {
  readonly attempt: number;
  readonly deliveryCount: number | undefined;
  readonly failure: Failure | undefined;
  declare readonly retryPosition?: RecordPosition;
  declare readonly signal: AbortSignal;
  readonly #timestamp: number;
  readonly #work: WorkItem;
  #callCount: number;

  /** An accessor, because an AbortSignal is expensive to create. */
  static readonly #signal = function (this: HandledRecord): AbortSignal {
    return this.#work.signalOf(this.#callCount);
  };

  static {
    // Strict deep equality compares constructors, and a record must equal its copy.
    this.prototype.constructor = Object;
  }

  /**
   * Deserializes a record, and returns a promise only if a serde does. Fails if the value's serde
   * or an asynchronous key serde fails.
   */
  static of(
    work: WorkItem,
    record: RawRecord,
    topic: Topic,
  ): HandledRecord | Promise<HandledRecord> {
    const parts = deserializedParts(record, topic);
    if (parts instanceof Promise) return HandledRecord.#after(work, record, parts);
    return new HandledRecord(work, record, parts);
  }

  static async #after(
    work: WorkItem,
    record: RawRecord,
    pending: Promise<RecordParts>,
  ): Promise<HandledRecord> {
    const { attempt, failure, callCount } = work;
    const parts = await pending;

    // The attempt may have timed out while a serde was running.
    const handled = new HandledRecord(work, record, parts);
    handled.#callCount = callCount;
    return Object.assign(handled, { attempt, failure });
  }

  constructor(work: WorkItem, record: RawRecord, parts?: RecordParts) {
    super(record, parts);
    this.attempt = work.attempt;
    this.deliveryCount = deliveryCountOf(record);
    this.failure = work.failure;
    this.#timestamp = record.timestamp;
    this.#work = work;
    this.#callCount = work.callCount;
    // oxlint-disable-next-line typescript/unbound-method -- a getter is called on its record
    this.__defineGetter__("signal", HandledRecord.#signal);

    if (work.origin === undefined) return;
    const { topic, partition, offset } = record;
    const retryPosition = { topic, partition, offset };
    Object.assign(this, { topic: work.origin.topic, offset: work.origin.offset, retryPosition });
  }

  override get partition(): number {
    return this.#work.origin?.partition ?? super.partition;
  }

  get timestamp(): number {
    return this.#timestamp;
  }

  override toJSON(): object {
    const { attempt, deliveryCount, failure, retryPosition } = this;
    const retry = retryPosition && { retryPosition };
    return { ...super.toJSON(), attempt, deliveryCount, failure, ...retry };
  }
}
