import type { Shop } from "./shop.ts";

const ROUND_MS = 250;
const ORDERS_PER_ROUND = 5;
/** The load is limited by count rather than time, so a slow machine also builds up a lag. */
export const ORDER_COUNT = 100;

export interface LoadResult {
  readonly ordersPerSecond: number;
  readonly emailsPerSecond: number;
  /** The number of unsent emails when the load ended. */
  readonly backlog: number;
}

/** Places orders for about five seconds, and measures how the mailer keeps up. */
export async function runLoad(shop: Shop, stop: AbortSignal): Promise<LoadResult> {
  const { clock } = shop.kafka.runtime;
  const startMs = clock.monotonicMs();
  const sentBefore = shop.emailedOrderIds.size;

  for (let count = 0; count < ORDER_COUNT; count += ORDERS_PER_ROUND) {
    const orders = Array.from({ length: ORDERS_PER_ROUND }, () => shop.placeOrder());
    await Promise.all([...orders, clock.after(ROUND_MS)]);
    stop.throwIfAborted();
  }

  const seconds = (clock.monotonicMs() - startMs) / 1_000;
  return {
    ordersPerSecond: ORDER_COUNT / seconds,
    emailsPerSecond: (shop.emailedOrderIds.size - sentBefore) / seconds,
    backlog: shop.orderIds.length - shop.emailedOrderIds.size,
  };
}
