import { serdes, topic } from "naru";
import { z } from "zod";

const order = z.object({
  item: z.string(),
  cents: z.int().positive(),
  quantity: z.int().positive().default(1),
  placedAt: z.date(),
});

/** Keyed by customer. Fields that the schema does not declare are not published. */
export const orders = topic("orders", {
  key: serdes.string,
  value: serdes.json(order),
});

export const invoices = topic("invoices", {
  key: serdes.string,
  value: serdes.json(z.object({ cents: z.int(), year: z.int() })),
});

/** The total of each customer's invoices, in cents. */
export const totals = topic("totals", { key: serdes.string, value: serdes.long });
