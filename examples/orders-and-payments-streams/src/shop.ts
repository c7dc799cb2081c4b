import { serdes, topic } from "naru/client";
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

/** An order is shipped once it is paid, whichever of the two comes first. */
export const shop = new StreamsBuilder();
shop
  .stream(orders)
  .join(shop.stream(payments), (order, payment) => ({ ...order, paid: payment.amount }), {
    withinMs: day,
    graceMs: 0,
  })
  .to(shipments);
