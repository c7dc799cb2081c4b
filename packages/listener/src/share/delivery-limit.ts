import type { Kafka } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { Call } from "../delivery/attempts.ts";
import type { RawRecord } from "../delivery/delivery.ts";
import { Reject } from "../hold-and-reject.ts";
import { deliveryCountOf } from "../listener-record.ts";

const KEY = "share.delivery.count.limit";
/** Kafka's default. */
const ASSUMED_LIMIT = 5;
const MAX_AGE_MS = 60_000;

/**
 * Reserves a record's last delivery for writing its dead letter. The earlier deliveries ended
 * without a result, as when the handler crashes its process. After one more, the broker would
 * archive the record without a trace.
 */
export class DeliveryLimit {
  readonly #kafka: Kafka;
  readonly #groupId: string;
  #limit = ASSUMED_LIMIT;
  #readAtMs = -Infinity;
  #hasWarned = false;

  constructor(kafka: Kafka, groupId: string) {
    this.#kafka = kafka;
    this.#groupId = groupId;
  }

  /** Reads the limit from the group's configuration, unless it was read recently. Never rejects. */
  async refresh(): Promise<void> {
    const { runtime, logger } = this.#kafka;
    const [name, nowMs] = [this.#groupId, runtime.clock.monotonicMs()];
    if (nowMs < this.#readAtMs + MAX_AGE_MS) return;
    this.#readAtMs = nowMs;
    try {
      const [config] = await this.#kafka.admin().describeConfigs([{ type: "group", name }]);
      const limit = Number(config?.entries.get(KEY)?.value);
      if (!(limit > 1)) throw new Error("The broker does not report it.");
      this.#limit = limit;
    } catch (error) {
      if (this.#hasWarned) return;
      this.#hasWarned = true;
      logger.warn(
        `listener: cannot read ${KEY} of group ${name}, assuming ${this.#limit}. With a lower limit, ` +
          `a record can be archived without a dead letter. ${messageOf(error)}`,
      );
    }
  }

  isReachedBy(record: RawRecord): boolean {
    return (deliveryCountOf(record) ?? 0) >= this.#limit;
  }

  /** Wraps a handler call so that a record on its last delivery is rejected instead. */
  guard(call: Call): Call {
    return (delivery) => {
      if (!this.isReachedBy(delivery.record)) return call(delivery);
      throw new Reject(
        `the record has reached ${KEY} (${this.#limit}). Its earlier deliveries ended without ` +
          "a result, for example because the process crashed.",
      );
    };
  }
}
