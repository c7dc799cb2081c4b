import * as timers from "node:timers/promises";
import { KafkaTemplate, type Kafka } from "naru";
import { ORDER_EVENTS, PAYMENT_EVENTS } from "./topics.ts";

/** When an order is paid. A late payment arrives after the order has been dead-lettered. */
export type Paid = "at once" | "soon" | "late" | "never";

const SOON_MS = 700;
const CHUNK = 50;
const CHUNK_EVERY_MS = 200;

/** Simulates customers who place orders and pay for them. */
export class Customers {
  readonly orders: ReadonlyMap<string, Paid>;
  readonly #template: KafkaTemplate;

  constructor(kafka: Kafka, count: number) {
    this.#template = new KafkaTemplate(kafka);
    this.orders = new Map(
      Array.from({ length: count }, (_, number) => [`order-${number}`, paidAt(number)]),
    );
  }

  which(...paid: readonly Paid[]): string[] {
    return [...this.orders.keys()].filter((id) => paid.includes(this.orders.get(id)!));
  }

  /** Places all orders, and pays those marked "at once" or "soon". */
  async order(): Promise<void> {
    const all = [...this.orders.keys()];
    const delayed: Promise<void>[] = [];
    for (let from = 0; from < all.length; from += CHUNK) {
      const ids = all.slice(from, from + CHUNK);
      const [now, soon] = [
        ids.filter((id) => this.#is(id, "at once")),
        ids.filter((id) => this.#is(id, "soon")),
      ];
      await this.pay(now);
      await Promise.all(ids.map((id) => this.#template.send(ORDER_EVENTS, id, { orderId: id })));
      delayed.push(timers.setTimeout(SOON_MS).then(() => this.pay(soon)));
      await timers.setTimeout(CHUNK_EVERY_MS);
    }
    await Promise.all(delayed);
  }

  async pay(ids: readonly string[]): Promise<void> {
    await Promise.all(ids.map((id) => this.#template.send(PAYMENT_EVENTS, id, { amount: 12 })));
  }

  #is(id: string, paid: Paid): boolean {
    return this.orders.get(id) === paid;
  }
}

/** One order in four is paid soon, one in twenty late, and one in twenty never. */
function paidAt(number: number): Paid {
  if (number % 20 === 0) return "never";
  if (number % 20 === 1) return "late";
  return number % 4 === 2 ? "soon" : "at once";
}
