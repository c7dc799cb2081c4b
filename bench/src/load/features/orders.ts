// The records of the `features` benchmark.
import { z } from "zod";

export const PARTITION_COUNT = 4;
/** The topic that the loads write to. It is recreated for each run. */
export const SINK = "sink";

/** Each size is also the name of the topic that has its records. */
export const sizes = {
  small: { label: "130 B", count: 300_000, tagCount: 2, noteRepeats: 1 },
  large: { label: "950 KB", count: 240, tagCount: 20_000, noteRepeats: 28_500 },
} as const;

export type Size = keyof typeof sizes;

export const orderSchema = z.object({
  id: z.number(),
  customer: z.string(),
  item: z.string(),
  total: z.number(),
  tags: z.array(z.string()),
  note: z.string(),
});

export type Order = z.infer<typeof orderSchema>;

export function orderOf(id: number, size: Size): Order {
  const { tagCount, noteRepeats } = sizes[size];
  return {
    id,
    customer: `c${(id * 7_919) % 10_000}`,
    item: `item-${id % 500}`,
    total: (id % 99_999) / 100,
    tags: Array.from({ length: tagCount }, (_, at) => `t${(id + at) % 9_973}`),
    note: "leave it at the front door ".repeat(noteRepeats),
  };
}
