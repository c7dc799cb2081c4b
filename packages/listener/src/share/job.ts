import type { ShareRecord } from "@naru/client";
import type { AcquisitionLock } from "@naru/client/parts";
import type { Timer } from "@naru/runtime";
import { recordsOf, type Delivery } from "../delivery/delivery.ts";
import type { GroupLimits } from "./group-limits.ts";

/** A record that the listener has acquired. */
export type AcquiredRecord = ShareRecord & { readonly lock: AcquisitionLock };

/** The acquired records of one handler call. Only a batch listener has several. */
export class Job {
  readonly delivery: Delivery;
  readonly records: readonly AcquiredRecord[];
  readonly sizeBytes: number;
  readonly isNearDeliveryLimit: boolean;
  readonly isLastDelivery: boolean;
  hasFailed = false;
  isRunning = false;
  backoffTimer: Timer | undefined;
  readonly #limits: GroupLimits;

  constructor(delivery: Delivery, limits: GroupLimits) {
    this.#limits = limits;
    this.delivery = delivery;
    this.records = recordsOf(delivery) as readonly AcquiredRecord[];
    this.sizeBytes = this.records.reduce((sum, record) => sum + sizeOf(record), 0);
    this.isNearDeliveryLimit = limits.isNearDeliveryLimit(this.record.deliveryCount);
    this.isLastDelivery = limits.isLastDelivery(this.record.deliveryCount);
  }

  get record(): AcquiredRecord {
    return this.records[0]!;
  }

  /** Whether this is the first delivery, and the second would not be a late one. */
  get hasSpareDelivery(): boolean {
    return (
      this.records.every(({ deliveryCount }) => deliveryCount === 1) &&
      !this.#limits.isNearDeliveryLimit(2)
    );
  }

  get isLocked(): boolean {
    return this.records.every(({ lock }) => lock.isHeld);
  }

  get name(): string {
    const { topic, partition, offset } = this.record;
    return `${topic}-${partition} at offset ${offset}`;
  }
}

function sizeOf({ serializedKeySize, serializedValueSize }: ShareRecord): number {
  return Math.max(0, serializedKeySize) + Math.max(0, serializedValueSize);
}
