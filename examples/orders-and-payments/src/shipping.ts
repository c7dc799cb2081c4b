import { Hold, Kafka, KafkaListeners, KafkaTemplate } from "naru";
import { ORDER_EVENTS, PAYMENT_EVENTS, SHIPMENTS } from "./topics.ts";

export interface ShippingOptions {
  readonly bootstrapServers: string;
  /** Time without a heartbeat after which an instance's partitions are reassigned. */
  readonly sessionTimeoutMs: number;
}

/** Ships each order once it is paid. Several instances share the orders. */
export async function startShipping(options: ShippingOptions): Promise<Kafka> {
  const { bootstrapServers, sessionTimeoutMs } = options;
  const kafka = new Kafka({ bootstrapServers, logger });
  const kafkaTemplate = new KafkaTemplate(kafka);
  const listeners = new KafkaListeners(kafka);

  // Without a group, each instance reads all payments from the beginning into an in-memory table.
  const payments = new Map<string, string>();
  const bank = listeners.listen(PAYMENT_EVENTS, {}, (payment, { key }) => {
    payments.set(String(key), payment);
  });

  listeners.listen(
    ORDER_EVENTS,
    {
      groupId: "shipping",
      // Commits the shipment and the order's offset atomically.
      transactional: true,
      handlerTimeoutMs: 1_000,
      concurrency: 3,
      // An unpaid order waits outside its partition, and is dead-lettered after the last attempt.
      retryableTopic: { attempts: 5, backoff: { delay: 200, multiplier: 2 } },
      consumer: {
        sessionTimeoutMs,
        heartbeatIntervalMs: Math.floor(sessionTimeoutMs / 4),
      },
    },
    async (order, record) => {
      const { key } = record;
      const payment = payments.get(String(key));
      if (payment === undefined) throw new Hold("not paid yet");
      await kafkaTemplate.inTransactionOf(record).send(SHIPMENTS, String(key), { order, payment });
    },
  );

  // Resolves when the existing payments have been read, so that no paid order counts as unpaid.
  await bank.start();
  await listeners.start();
  return kafka;
}

const nothing = (): void => {};
/** Logs only warnings with a code, because retries and killed instances cause many others. */
const warn = (message: string): void => {
  if (message.includes("[NARU_")) console.warn(message);
};
const logger = { ...console, debug: nothing, info: nothing, warn };
