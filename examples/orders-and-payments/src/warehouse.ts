import * as timers from "node:timers/promises";
import { deadLetters, type Kafka } from "naru";
import { DEAD_ORDERS, SHIPMENTS } from "./topics.ts";

const POLL_INTERVAL_MS = 500;

/** Reports the outcome of the orders, based on committed records only. */
export class Warehouse {
  readonly #kafka: Kafka;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  /** Returns the number of shipments per order. */
  async shipments(): Promise<ReadonlyMap<string, number>> {
    await using consumer = this.#kafka.consumer({ topics: [SHIPMENTS] });
    const counts = new Map<string, number>();
    await consumer.forEach(
      ({ key }) => counts.set(String(key), (counts.get(String(key)) ?? 0) + 1),
      { until: "end" },
    );
    return counts;
  }

  /** Returns the number of dead-lettered orders. */
  async deadCount(): Promise<number> {
    return (await deadLetters(this.#kafka, DEAD_ORDERS).summary()).count;
  }

  /** Waits until `count` orders have been shipped or dead-lettered. */
  async until(count: number): Promise<void> {
    while ((await this.shipments()).size + (await this.deadCount()) < count) {
      await timers.setTimeout(POLL_INTERVAL_MS);
    }
  }

  /** Redrives dead-lettered orders that are now paid, and waits until they are shipped. */
  async shipLate(ids: readonly string[]): Promise<void> {
    const paid = new Set(ids);
    const orders = deadLetters(this.#kafka, DEAD_ORDERS);
    for (;;) {
      const shipped = await this.shipments();
      if (ids.every((id) => shipped.has(id))) return;
      await orders.redrive({ where: ({ record }) => paid.has(String(record.key)) });
      await timers.setTimeout(POLL_INTERVAL_MS);
    }
  }
}
