import type { Kafka } from "@naru/client";

/** The numbers of orders that were shipped once, never, and more than once. */
export type Ledger = Readonly<Record<"once" | "missing" | "duplicated", number>>;

/** Reads all committed shipments, and compares them with the orders. */
export async function readLedger(kafka: Kafka, orderIds: readonly string[]): Promise<Ledger> {
  await using consumer = kafka.consumer({ topics: ["shipments"] });
  const shipments = new Map<string, number>();
  for await (const { key } of consumer.records({ until: "end" })) {
    shipments.set(String(key), (shipments.get(String(key)) ?? 0) + 1);
  }

  const counts = orderIds.map((orderId) => shipments.get(orderId) ?? 0);
  return {
    once: counts.filter((count) => count === 1).length,
    missing: counts.filter((count) => count === 0).length,
    duplicated: counts.filter((count) => count > 1).length,
  };
}
