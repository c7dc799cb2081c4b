import { serdes, topic } from "naru";
import { StreamsBuilder } from "naru/streams";

interface Order {
  readonly item: string;
  readonly total: number;
}

export const day = 86_400_000;
const key = serdes.string;
export const orders = topic("orders", { key, value: serdes.json<Order>() });
export const payments = topic("payments", { key, value: serdes.json<{ amount: number }>() });
export const shipments = topic("shipments", {
  key,
  value: serdes.json<Order & { paid: number }>(),
});

/** Ships an order once it is paid. The order and the payment may arrive in either sequence. */
export const shop = new StreamsBuilder();
shop
  .stream(orders)
  .join(shop.stream(payments), (order, payment) => ({ ...order, paid: payment.amount }), {
    withinMs: day,
    graceMs: 0,
  })
  .to(shipments);
