import { DltHandler, Hold, KafkaListener, RetryableTopic, type ListenerRecord } from "naru";
import type { Email } from "./email.ts";
import type { MailServer } from "./mail-server.ts";
import type { DeliveryLog } from "./delivery-log.ts";

/** The listener from the guide, written as a class with decorators. */
export class EmailConsumer {
  readonly #server: MailServer;
  readonly #deliveries: DeliveryLog;

  constructor(server: MailServer, deliveries: DeliveryLog) {
    this.#server = server;
    this.#deliveries = deliveries;
  }

  @KafkaListener({
    topics: "email.send",
    groupId: "email-send-group",
    concurrency: 3,
    rateLimit: { calls: 100, perMs: 1000 },
  })
  @RetryableTopic({ attempts: 5, backoff: { delay: 1000, multiplier: 2 }, dltTopicSuffix: ".dlt" })
  async consume(message: string, record: ListenerRecord): Promise<void> {
    const email = JSON.parse(message) as Email;
    this.#deliveries.arrived(email, record.retryPosition?.topic ?? record.topic);
    const response = await this.#server.send(email);
    if (response.status === 429) throw new Hold("rate limit", { delayMs: response.retryAfterMs });
    this.#deliveries.ended(email, `sent at try ${record.attempt}`);
  }

  @DltHandler()
  async dead(message: string, record: ListenerRecord): Promise<void> {
    const email = JSON.parse(message) as Email;
    this.#deliveries.arrived(email, record.topic);
    this.#deliveries.ended(email, `dead: ${record.failure?.message}`);
  }
}
