import { DEFAULT_BATCHES, JAVA_BATCHES, type Program } from "../program.ts";
import { INPUT, idOf } from "../records.ts";
import {
  GROUP,
  flakyHandler,
  runProcess,
  runRollingRestarts,
  startProcess,
} from "./listener-process.ts";

const SHARE_GROUP = { ...GROUP, groupType: "share" } as const;

/** Listeners in share groups. */
export const shareListeners: readonly Program[] = [
  {
    name: "share-default-producer",
    partitionCount: 1,
    recordCount: 500,
    backlog: DEFAULT_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, SHARE_GROUP, (job) => testbed.handle([job], 20));
      }),
  },
  {
    name: "share-bulk-producer",
    partitionCount: 1,
    recordCount: 1_600,
    backlog: DEFAULT_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, { ...SHARE_GROUP, concurrency: 8 }, (job) =>
          testbed.handle([job], durationMsOf(job)),
        );
      }),
  },
  {
    name: "share-batch",
    partitionCount: 3,
    recordCount: 4_000,
    backlog: DEFAULT_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, { ...SHARE_GROUP, batch: true }, (jobs) => testbed.handle(jobs, 200));
      }),
  },
  {
    name: "share-held-jobs",
    partitionCount: 1,
    recordCount: 100,
    mayReorder: true,
    async run(testbed) {
      await startProcess(testbed, (app) => {
        app.listen(INPUT, { ...SHARE_GROUP, concurrency: 8 }, (job) => {
          if (job === "unpaid") testbed.fail(new testbed.naru.listener.Hold("Not paid yet."));
          return testbed.handle([job]);
        });
      });

      const unpaid = Array.from({ length: 100 }, () => ({ topic: INPUT, value: "unpaid" }));
      await testbed.unmetered.producer(JAVA_BATCHES).send([...unpaid, ...testbed.records(INPUT)]);
      await testbed.untilHandled();
    },
  },
  {
    name: "share-failing-jobs",
    partitionCount: 3,
    recordCount: 400,
    backlog: JAVA_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runProcess(testbed, (app) => {
        app.listen(INPUT, SHARE_GROUP, flakyHandler(testbed));
      }),
  },
  {
    name: "share-rolling-restarts",
    partitionCount: 3,
    recordCount: 600,
    backlog: JAVA_BATCHES,
    mayReorder: true,
    run: (testbed) =>
      runRollingRestarts(testbed, (app) => {
        app.listen(INPUT, { ...SHARE_GROUP, concurrency: 4 }, (job) =>
          testbed.handle([job], durationMsOf(job)),
        );
      }),
  },
  {
    name: "share-broker-restarts",
    partitionCount: 3,
    recordCount: 400,
    backlog: JAVA_BATCHES,
    mayReorder: true,
    mayDuplicate: true,
    async run(testbed) {
      await startProcess(testbed, (app) => {
        app.listen(INPUT, { ...SHARE_GROUP, concurrency: 8 }, (job) =>
          testbed.handle([job], durationMsOf(job)),
        );
      });

      for (const fraction of [0.3, 0.6]) {
        await testbed.untilHandled(fraction);
        await testbed.restartBroker();
      }
      await testbed.untilHandled();
    },
  },
];

/** Spreads handler times. With equal times, the seed would decide which jobs share a fetch. */
function durationMsOf(job: string): number {
  return 500 + ((idOf(job) * 309) % 500);
}
