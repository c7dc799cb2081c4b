import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { cleaningReproductions } from "./cleaning.ts";
import { limitReproductions } from "./limits.ts";
import { unusualRequestReproductions } from "./unusual-requests.ts";
import { restartReproductions } from "./restarts.ts";
import type { RestartReproduction, ReproductionContext, Reproduction } from "./reproduction.ts";
import { timestampReproductions } from "./timestamps.ts";
import { bothTargets, type Suite, type SuiteContext } from "../../runner/suite.ts";

const settings = {
  "log.initial.task.delay.ms": "0",
  "log.retention.check.interval.ms": "100",
  "log.cleaner.backoff.ms": "100",
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
  "offsets.load.buffer.size": "65536",
};
/** After a restart, the cleaner runs in time only if the dynamically configured backoff applies. */
const restartSettings = { ...settings, "log.cleaner.backoff.ms": "3600000" };

/** Reproduces public bug reports against other brokers and clients, with one check per report. */
export const bugReports: Suite = {
  name: "bug-reports",
  about:
    "reproductions of public bug reports about timestamps, limits, unusual requests, compaction and restarts",
  targets: bothTargets,
  needs: [],
  limitMs: 400_000,
  async run(context) {
    await using first = await context.target.start({ settings });
    for (const reproduction of [
      ...timestampReproductions,
      ...limitReproductions,
      ...unusualRequestReproductions,
      ...cleaningReproductions,
    ]) {
      await context.check(nameOf(reproduction), () => withConnection(first, reproduction.run));
    }
    await using second = await runRestartReproductions(context, first, "stop");
    await using _third = await runRestartReproductions(context, second, "kill");
  },
};

/** Runs the reproductions that need a stop or a kill, and returns the restarted broker. */
async function runRestartReproductions(
  { target, check }: SuiteContext,
  broker: RunningBroker,
  shutdown: RestartReproduction["shutdown"],
): Promise<RunningBroker> {
  const reproductions = restartReproductions.filter(
    (reproduction) => reproduction.shutdown === shutdown,
  );
  for (const reproduction of reproductions) await withConnection(broker, reproduction.before);
  await broker[shutdown]();
  const { directory, port } = broker;
  for (const reproduction of reproductions) reproduction.whileStopped?.(directory);
  const restarted = await target.start({ directory, port, settings: restartSettings });
  for (const reproduction of reproductions)
    await check(nameOf(reproduction), () => withConnection(restarted, reproduction.after));
  return restarted;
}

async function withConnection(
  broker: RunningBroker,
  body: (fixture: ReproductionContext) => Promise<void>,
): Promise<void> {
  using connection = await WireConnection.open(broker);
  await body({ broker, connection });
}

function nameOf({ behaviour, report }: Reproduction | RestartReproduction): string {
  return `${behaviour} (${report})`;
}
