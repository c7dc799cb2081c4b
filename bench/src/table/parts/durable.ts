import type { Testbed } from "../testbed.ts";
import { KAFKA_FLUSHING } from "../figure.ts";
import type { LoadMeasurements } from "../load.ts";
import { LARGE_RECORDS, rawProduce, toolProduce } from "../loads.ts";
import type { Row } from "../row.ts";

/** Measures acks=all. Naru acknowledges after fsync. Kafka does so only with `flush.messages=1`. */
export async function* durableRows(testbed: Testbed): AsyncGenerator<Row> {
  const options = { others: [KAFKA_FLUSHING], countsMachine: true };
  const raw = rawProduce("acks=all, raw, 1 KB, 6 partitions", {
    ...LARGE_RECORDS,
    acks: -1,
    partitions: 6,
  });
  yield* rowsOf(await testbed.measure({ ...raw, ...options }));
  if (testbed.tools !== undefined) {
    const tool = toolProduce("acks=all, Kafka's tool, 1 KB, 6 partitions", testbed.tools, {
      partitions: 6,
      records: 60_000,
      recordBytes: 1_024,
      producer: { acks: "all" },
    });
    yield* rowsOf(await testbed.measure({ ...tool, ...options }));
  }
}

function rowsOf(measured: LoadMeasurements): Row[] {
  const rate = measured.row("MB/s", measured.mbPerSecond);
  return [
    { ...rate, goal: { atLeast: 1 } },
    { ...rate, label: "  the same, both on disk", peer: KAFKA_FLUSHING, goal: { atLeast: 10 } },
    { ...rate, label: "  MB/CPU-s", figure: measured.mbPerCpuSecond, goal: { atLeast: 1.5 } },
    { ...rate, label: "  MB/CPU-s of the machine", figure: measured.mbPerMachineSecond },
  ];
}
