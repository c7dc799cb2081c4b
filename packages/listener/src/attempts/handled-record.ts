import type { Topic } from "@naru/client";
import { RecordData, type RecordParts } from "@naru/client/parts";
import type { Failure, RawRecord } from "../delivery/delivery.ts";
import type { WorkItem } from "../delivery/work-item.ts";
import { deliveryCountOf, type Attempt, type RecordPosition } from "../listener-record.ts";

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

  /** Deserializes a record. Rejects if the value's serde or an asynchronous key serde fails. */
  static async of(work: WorkItem, record: RawRecord, topic: Topic): Promise<HandledRecord> {
    const { attempt, failure, callCount } = work;
    const read = (part: "key" | "value"): unknown => {
      const context = { topic: topic.name, headers: record.headers, isKey: part === "key" };
      return record[part] === null ? null : topic[part].deserialize(record[part], context);
    };
    const isKeyAsync = topic.key.async === true;
    const key = isKeyAsync ? await read("key") : undefined;
    const parts = {
      value: await read("value"),
      get key() {
        return isKeyAsync ? key : read("key");
      },
    };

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
