import type { Testbed } from "../testbed.ts";
import { UPPER_BOUND } from "../figure.ts";
import { ONE_RECORD, rawProduce, SMALL_RECORDS, toolProduce } from "../loads.ts";
import type { Row } from "../row.ts";

const toolSizes = [
  { size: "1 KB", recordBytes: 1_024, records: 60_000 },
  { size: "100 B", recordBytes: 100, records: 400_000 },
];

/** Measures batched produce with acks=1. */
export async function* produceRows(testbed: Testbed): AsyncGenerator<Row> {
  const load = rawProduce("produce, raw, batches of 16 KiB with records of 100 B", SMALL_RECORDS);
  const raw = await testbed.measure({ ...load, others: [UPPER_BOUND] });
  const row = raw.row("MB/CPU-s", raw.mbPerCpuSecond);
  yield { ...row, goal: { atLeast: 3 } };
  yield { ...row, label: "  the same", peer: UPPER_BOUND, goal: { atLeast: 0.8 } };
  yield raw.row("MB/s", raw.mbPerSecond);
  if (testbed.tools === undefined) return;
  const cases = toolSizes.flatMap((size) =>
    [1, 6].flatMap((partitions) =>
      ["none", "lz4"].map((codec) => ({ ...size, partitions, codec })),
    ),
  );
  for (const each of cases) {
    const name = `produce, Kafka's tool, ${each.size}, ${each.partitions} partition(s), ${each.codec}`;
    const producer = { acks: "1", "compression.type": each.codec };
    const measured = await testbed.measure(toolProduce(name, testbed.tools, { ...each, producer }));
    yield { ...measured.row("MB/CPU-s", measured.mbPerCpuSecond), goal: { atLeast: 3 } };
  }
}

/** Measures produce with one record per request and acks=1. */
export async function* smallRequestRows(testbed: Testbed): AsyncGenerator<Row> {
  for (const { depth, atLeast } of [
    { depth: 1, atLeast: 0.8 },
    { depth: 5, atLeast: 0.7 },
  ]) {
    const load = rawProduce(`one record per request, raw, ${depth} in flight`, {
      ...ONE_RECORD,
      depth,
    });
    const measured = await testbed.measure({ ...load, others: [UPPER_BOUND] });
    const row = measured.row("requests/CPU-s", measured.perCpuSecond);
    yield row;
    yield { ...row, label: "  the same", peer: UPPER_BOUND, goal: { atLeast } };
  }
  if (testbed.tools === undefined) return;
  const options = { partitions: 1, records: 15_000, recordBytes: 100 };
  const measured = await testbed.measure(
    toolProduce("one record per request, Kafka's tool", testbed.tools, {
      ...options,
      producer: { acks: "1", "batch.size": "0" },
    }),
  );
  yield { ...measured.row("requests/CPU-s", measured.perCpuSecond), goal: { atLeast: 2.5 } };
}
