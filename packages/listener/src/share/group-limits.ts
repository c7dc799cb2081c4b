import type { Kafka } from "@naru/client";
import { isRetriable, OutageLog } from "@naru/client/parts";
import { advise, isErrorNamed, messageOf } from "@naru/runtime";
import type { Call } from "../attempts/attempts.ts";
import { Reject } from "../hold-and-reject.ts";
import { deliveryCountOf } from "../listener-record.ts";

const DELIVERY_LIMIT_KEY = "share.delivery.count.limit";
const MAX_AGE_MS = 60_000;

/** The limits of a share group. They have Kafka's defaults until they are read. */
export class GroupLimits {
  deliveryCountLimit = 5;
  /** A partition delivers no record that is this far ahead of its oldest unfinished one. */
  lockWindow = 2_000;
  /** Whether a record's last delivery writes a dead letter instead of calling the handler. */
  readonly hasDeadLetters: boolean;
  readonly #kafka: Kafka;
  readonly #groupId: string;
  readonly #outages: OutageLog;
  #readAtMs = -Infinity;

  constructor(kafka: Kafka, groupId: string, { hasDeadLetters }: { hasDeadLetters: boolean }) {
    this.hasDeadLetters = hasDeadLetters;
    this.#kafka = kafka;
    this.#groupId = groupId;
    this.#outages = new OutageLog(kafka.logger);
  }

  /** Reads the group's configuration, unless it was read recently. Never rejects. */
  async refresh(): Promise<void> {
    const { runtime, logger } = this.#kafka;
    const [name, nowMs] = [this.#groupId, runtime.clock.monotonicMs()];
    if (nowMs < this.#readAtMs + MAX_AGE_MS) return;
    this.#readAtMs = nowMs;

    const subject = `listener: reading ${DELIVERY_LIMIT_KEY} of group ${name}`;
    try {
      const [config] = await this.#kafka.admin().describeConfigs([{ type: "group", name }]);
      const limit = Number(config?.entries.get(DELIVERY_LIMIT_KEY)?.value);
      if (!(limit > 1)) throw new Error("The broker does not report it.");
      this.deliveryCountLimit = limit;
      this.lockWindow = Number(
        config?.entries.get("share.partition.max.record.locks")?.value ?? this.lockWindow,
      );
      this.#outages.recovered(subject);
    } catch (error) {
      // The client reports an outage, and the next refresh reads the limit.
      if (isRetriable(error) || isErrorNamed(error, "TimeoutError")) return;
      if (!this.#outages.isNew(subject, error)) return;
      advise(
        { logger },
        "NARU_SHARE_LIMIT_UNKNOWN",
        `listener: cannot read ${DELIVERY_LIMIT_KEY} of group ${name}, assuming ${this.deliveryCountLimit}. With a lower limit, ` +
          `a record can be archived without a dead letter or an event. ${messageOf(error)}`,
      );
    }
  }

  /**
   * Returns whether this is a redelivery, and at most one later delivery can call the handler. A
   * job that waits behind a crashing job loses one late delivery, and runs first on the next.
   */
  isNearDeliveryLimit(deliveryCount: number): boolean {
    const lastHandled = this.deliveryCountLimit - (this.hasDeadLetters ? 1 : 0);
    return deliveryCount >= Math.max(2, lastHandled - 1);
  }

  /** Returns whether the broker archives the record if this delivery ends without a result. */
  isLastDelivery(deliveryCount: number): boolean {
    return deliveryCount >= this.deliveryCountLimit;
  }

  /** Wraps a handler call so that a record's last delivery only writes its dead letter. */
  rejectOnLastDelivery(call: Call): Call {
    return (delivery) => {
      if (!this.isLastDelivery(deliveryCountOf(delivery.record) ?? 0)) return call(delivery);
      throw new Reject(
        `the record has reached ${DELIVERY_LIMIT_KEY} (${this.deliveryCountLimit}). Its earlier deliveries ended without ` +
          "a result, for example because the process crashed.",
      );
    };
  }
}
