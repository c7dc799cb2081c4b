import type { Kafka } from "naru";

/** Customer orders, keyed by order id. */
export const ORDER_EVENTS = "order-events";
/** Payments, keyed by order id. A payment may arrive before its order, after it, or never. */
export const PAYMENT_EVENTS = "payment-events";
/** Orders that have left the warehouse. */
export const SHIPMENTS = "shipments";
/** Orders that were not paid in time. */
export const DEAD_ORDERS = "order-events-dlt";

/** Creates the topics that do not exist yet. */
export async function createTopics(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  const found = new Set((await admin.listTopics()).map(({ name }) => name));
  const topics = [ORDER_EVENTS, PAYMENT_EVENTS, SHIPMENTS, DEAD_ORDERS];
  const missing = topics.filter((name) => !found.has(name));
  await admin.createTopics(missing.map((name) => ({ name, numPartitions: 3 })));
}
