import type { Kafka } from "naru/client";

/** What customers ordered, keyed by order. */
export const ORDER_EVENTS = "order-events";
/** What the bank tells, keyed by order: before the order, after it, much later, or never. */
export const PAYMENT_EVENTS = "payment-events";
/** Orders that have left the warehouse. */
export const SHIPMENTS = "shipments";
/** Orders that were not paid in time. */
export const DEAD_ORDERS = "order-events-dlt";

/** Makes the topics that are not there yet. */
export async function createTopics(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  const found = new Set((await admin.listTopics()).map(({ name }) => name));
  const topics = [ORDER_EVENTS, PAYMENT_EVENTS, SHIPMENTS, DEAD_ORDERS];
  const missing = topics.filter((name) => !found.has(name));
  await admin.createTopics(missing.map((name) => ({ name, numPartitions: 3 })));
}
