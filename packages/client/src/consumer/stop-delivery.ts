/** The key of a consumer's function. It is registered, because the package may be loaded twice. */
export const STOP_DELIVERY = Symbol.for("naru.consumer.stopDelivery");

/**
 * Stops a group consumer that has begun to read, and leaves it open for commits. Resolves when its
 * loop has finished the current record, or has ended if it has `until: "end"`. Later polls and
 * unbounded loops receive no records.
 * Does nothing for other clients, including listeners and consumers without a group.
 */
export async function stopDelivery(client: object): Promise<void> {
  const stop = Reflect.get(client, STOP_DELIVERY) as (() => Promise<void>) | undefined;
  await stop?.();
}
