import { Kafka, type KafkaOptions, type Producer } from "@naru/client";
import { KafkaListeners, KafkaTemplate, type Listener, type ListenerOptions } from "@naru/listener";
import { silentLogger } from "@naru/runtime";

export const PARTITION_COUNT = 3;
export const EMAIL_MS = 100;
export const FAILING_ADDRESS = "full-mailbox@example.com";

/**
 * The application that the demo runs. Every topic is keyed by order ID.
 *
 *     placeOrder ─┬─> orders ─(billing)─> payments ─(shipping)─> shipments
 *                 └─> emails ─(mailer)
 */
export class Shop implements AsyncDisposable {
  readonly kafka: Kafka;
  readonly orderIds: string[] = [];
  readonly emailedOrderIds = new Set<string>();

  readonly #producer: Producer;
  readonly #listeners: KafkaListeners;
  /** A client that does not log, because the tour prints the mailer's failures itself. */
  readonly #mailerKafka: Kafka;
  #mailer: KafkaListeners | undefined;

  constructor(options: KafkaOptions) {
    this.kafka = new Kafka(options);
    this.#producer = this.kafka.producer();
    this.#listeners = new KafkaListeners(this.kafka);
    this.#mailerKafka = new Kafka({ ...options, logger: silentLogger });
  }

  /** Creates the topics, and starts billing and shipping. */
  async open(): Promise<void> {
    const names = ["orders", "payments", "shipments", "emails"];
    const topics = names.map((name) => ({ name, numPartitions: PARTITION_COUNT }));
    await this.kafka.admin().createTopics(topics);

    this.#addService("billing", { from: "orders", to: "payments", status: "paid" });
    this.#addService("shipping", { from: "payments", to: "shipments", status: "shipped" });
    await this.#listeners.start();
  }

  async placeOrder(address = "customer@example.com"): Promise<void> {
    const orderId = `order-${this.orderIds.length + 1}`;
    this.orderIds.push(orderId);

    await this.#producer.send([
      { topic: "orders", key: orderId, value: JSON.stringify({ status: "placed" }) },
      { topic: "emails", key: orderId, value: address },
    ]);
  }

  /** Replaces the email listener, as a deployment with new settings would. */
  async deployMailer(settings: Omit<ListenerOptions, "batch">): Promise<Listener> {
    await this.#mailer?.close();
    this.#mailer = new KafkaListeners(this.#mailerKafka);

    // A static member restarts without a rebalance.
    const member = { groupInstanceId: "mailer-1" };
    const options = { ...settings, groupId: "mailer", consumer: member };
    const listener = this.#mailer.listen("emails", options, async (address, { key }) => {
      await this.kafka.runtime.clock.after(EMAIL_MS);
      if (address === FAILING_ADDRESS) throw new Error("mailbox full");
      this.emailedOrderIds.add(String(key));
    });

    await this.#mailer.start();
    return listener;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.kafka.close(), this.#mailerKafka.close()]);
  }

  /** Adds a listener that commits its output and its offsets in one transaction. */
  #addService(
    groupId: string,
    { from, to, status }: Record<"from" | "to" | "status", string>,
  ): void {
    const options = { groupId, batch: true, transactional: true } as const;
    const template = new KafkaTemplate(this.kafka);

    this.#listeners.listen(from, options, async (_, batch) => {
      const transaction = template.inTransactionOf(batch);
      await Promise.all(batch.records.map(({ key }) => transaction.send(to, key, { status })));
    });
  }
}
