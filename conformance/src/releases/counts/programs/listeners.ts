import { DEFAULT_BATCHES, JAVA_BATCHES, type Program } from "../program.ts";
import { INPUT, OUTPUT } from "../records.ts";
import type { Testbed } from "../testbed.ts";
import { GROUP, flakyHandler, runProcess, runRollingRestarts } from "./listener-process.ts";

/** Listeners in consumer groups. */
export const listeners: readonly Program[] = [
  {
    name: "listener-batch-48-partitions",
    partitionCount: 48,
    recordCount: 24_000,
    backlog: JAVA_BATCHES,
    run: runBatchListener,
  },
  {
    name: "listener-batch-12-partitions",
    partitionCount: 12,
    recordCount: 6_000,
    backlog: JAVA_BATCHES,
    run: runBatchListener,
  },
  {
    name: "listener-record-backlog",
    partitionCount: 24,
    recordCount: 24_000,
    backlog: DEFAULT_BATCHES,
    link: { roundTripMs: 10 },
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, GROUP, (value) => testbed.handle([value], 2));
      }),
  },
  {
    name: "listener-record-rolling-restarts",
    partitionCount: 6,
    recordCount: 2_000,
    backlog: JAVA_BATCHES,
    run: (testbed) =>
      runRollingRestarts(testbed, (app) => {
        app.listen(INPUT, GROUP, (value) => testbed.handle([value], 100));
      }),
  },
  {
    name: "listener-key-ordered",
    partitionCount: 3,
    recordCount: 4_000,
    backlog: DEFAULT_BATCHES,
    run: runKeyOrderedListener,
  },
  {
    name: "listener-key-ordered-200-partitions",
    partitionCount: 200,
    recordCount: 8_000,
    backlog: JAVA_BATCHES,
    run: runKeyOrderedListener,
  },
  {
    name: "listener-retry-topics",
    partitionCount: 3,
    recordCount: 600,
    backlog: DEFAULT_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, { ...GROUP, retryableTopic: { attempts: 3 } }, flakyHandler(testbed));
      }),
  },
  {
    name: "listener-transactional",
    partitionCount: 3,
    recordCount: 120,
    backlog: DEFAULT_BATCHES,
    hasOutput: true,
    run: (testbed) =>
      runProcess(testbed, (app, kafka) => {
        const template = new testbed.naru.listener.KafkaTemplate(kafka);
        app.listen(INPUT, { ...GROUP, transactional: true }, async (value, record) => {
          await template.inTransactionOf(record).send(OUTPUT, String(record.key), value);
          await testbed.handle([value], 5);
        });
      }),
  },
];

function runBatchListener(testbed: Testbed): Promise<void> {
  return runProcess(testbed, (app) => {
    const options = { ...GROUP, batch: true, concurrency: 4 } as const;
    app.listen(INPUT, options, (values) => testbed.handle(values, 500));
  });
}

function runKeyOrderedListener(testbed: Testbed): Promise<void> {
  return runProcess(testbed, (app) => {
    const options = { ...GROUP, ordering: "key", concurrency: 32 } as const;
    app.listen(INPUT, options, (value) => testbed.handle([value], 50));
  });
}
