import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { cleaningStories } from "./cleaning.ts";
import { limitStories } from "./limits.ts";
import { unusualRequestStories } from "./unusual-requests.ts";
import { restartStories } from "./restarts.ts";
import type { RestartStory, Stage, Story } from "./reproduction.ts";
import { timeStories } from "./timestamps.ts";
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
    for (const story of [
      ...timeStories,
      ...limitStories,
      ...unusualRequestStories,
      ...cleaningStories,
    ]) {
      await context.check(nameOf(story), () => onStage(first, story.run));
    }
    await using second = await acrossRestart(context, first, "stop");
    await using _third = await acrossRestart(context, second, "kill");
  },
};

/** Runs the reproductions that need a stop or a kill, and returns the restarted broker. */
async function acrossRestart(
  { target, check }: SuiteContext,
  broker: RunningBroker,
  ending: RestartStory["ending"],
): Promise<RunningBroker> {
  const stories = restartStories.filter((story) => story.ending === ending);
  for (const story of stories) await onStage(broker, story.before);
  await broker[ending]();
  const { folder, port } = broker;
  for (const story of stories) story.meanwhile?.(folder);
  const restarted = await target.start({ folder, port, settings: restartSettings });
  for (const story of stories) await check(nameOf(story), () => onStage(restarted, story.after));
  return restarted;
}

async function onStage(broker: RunningBroker, act: (stage: Stage) => Promise<void>): Promise<void> {
  using connection = await WireConnection.open(broker);
  await act({ broker, connection });
}

function nameOf({ behaviour, report }: Story | RestartStory): string {
  return `${behaviour} (${report})`;
}
