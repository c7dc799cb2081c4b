/** The key of a consumer's function. It is registered, because the package may be loaded twice. */
export const STOP_DELIVERY = Symbol.for("naru.consumer.stopDelivery");
const IS_EXEMPT = Symbol.for("naru.consumer.isExemptFromStopDelivery");

/**
 * Stops a group consumer that has begun to read, and leaves it open for commits. Resolves when its
 * loop has finished the current record, or has ended if it has `until: "end"`. Later polls and
 * unbounded loops receive no records.
 * Does nothing for other clients, including listeners, exempt consumers and those without a group.
 */
export async function stopDelivery(client: object): Promise<void> {
  if (IS_EXEMPT in client) return;

  const stop = Reflect.get(client, STOP_DELIVERY) as (() => Promise<void>) | undefined;
  await stop?.();
}

/**
 * Exempts a library's own group consumer from `stopDelivery`. The library tracks the consumer's
 * records and membership, so only the library may stop or rewind it.
 */
export function exemptFromStopDelivery(consumer: object): void {
  Object.defineProperty(consumer, IS_EXEMPT, { value: true });
}
