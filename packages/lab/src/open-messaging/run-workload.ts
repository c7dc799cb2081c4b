import { messageOf } from "@naru/runtime";
import { fitDiskLimit, leastFreeSpace, watchFreeSpace } from "../cluster/free-space.ts";
import { LabTopics } from "../cluster/lab-topics.ts";
import { layeredSettings, replicaCountOf, type Setting, type Settings } from "../goals/settings.ts";
import type { ConsumerSpec } from "../load/load-agent.ts";
import { Load } from "../load/load.ts";
import {
  checkBrokerCount,
  DISK_OVERHEAD_BYTES,
  type SpeedBenchParts,
} from "../speed/speed-bench.ts";
import { indexes } from "../statistics.ts";
import { bytesText, GB, MB } from "../units.ts";
import { DiskGuard } from "./disk-guard.ts";
import { WorkloadPhases, type PhaseListener, type WorkloadOutcome } from "./workload-phases.ts";
import { keysOf, type Workload } from "./workload.ts";

/** Limited because each client has its own connections, and all clients run on one machine. */
const CLIENT_COUNT_MAX = 10_000;
/** Brokers delete only whole segments, so each replica's share of the budget must hold several. */
const SEGMENTS_PER_REPLICA = 8;

/** Applies a driver's settings to Kafka's defaults. Throws if the workload exceeds the limits. */
export function workloadSettings(
  workload: Workload,
  changes: readonly Setting[],
  bytesMax: number,
): Settings {
  const { topics, partitionsPerTopic, subscriptionsPerTopic } = workload;
  const clientCount =
    topics *
    (workload.producersPerTopic + subscriptionsPerTopic * workload.consumerPerSubscription);
  if (clientCount > CLIENT_COUNT_MAX) {
    throw new Error(
      `the workload has ${clientCount} clients, expected at most ${CLIENT_COUNT_MAX}: the lab runs them on one machine.`,
    );
  }

  const replicaCount = replicaCountOf(layeredSettings(changes));
  const backlogBytes = (workload.consumerBacklogSizeGB * GB * replicaCount) / subscriptionsPerTopic;
  if (backlogBytes > bytesMax) {
    throw new Error(
      `the backlog takes ${bytesText(backlogBytes)} with its replicas, expected at most ${bytesText(bytesMax)}. ` +
        "Raise --max-bytes, or free some disk space.",
    );
  }

  const segmentBytes =
    bytesMax / (topics * partitionsPerTopic * replicaCount * SEGMENTS_PER_REPLICA);
  return layeredSettings(
    [
      {
        scope: "topic",
        key: "segment.bytes",
        value: Math.floor(Math.min(GB, Math.max(2 * MB, segmentBytes))),
      },
      { scope: "topic", key: "file.delete.delay.ms", value: 0 },
    ],
    changes,
    [{ scope: "topic", key: "partitions", value: partitionsPerTopic }],
  );
}

export interface WorkloadRun extends SpeedBenchParts {
  readonly settings: Settings;
  readonly onPeriod: PhaseListener;
}

/** Runs an OpenMessaging Benchmark workload on temporary topics, and then deletes them. */
export async function runWorkload(workload: Workload, run: WorkloadRun): Promise<WorkloadOutcome> {
  await run.cluster.own?.configure(run.settings.broker);
  const topics = new LabTopics(run.cluster);
  const outcome = await runOnTopics(topics, workload, run).catch((error: unknown) =>
    topics.closeAndRethrow(error),
  );
  const cleanupError = await topics.close().catch(messageOf);
  if (cleanupError === undefined) return outcome;
  return {
    ...outcome,
    trouble: `${outcome.trouble ?? "The run was complete."} Then ${cleanupError}`,
  };
}

async function runOnTopics(
  labTopics: LabTopics,
  workload: Workload,
  run: WorkloadRun,
): Promise<WorkloadOutcome> {
  const { cluster, settings, signal, payloads } = run;
  const { clock, random } = cluster.runtime;
  await checkBrokerCount(labTopics, settings);
  const free = await leastFreeSpace(labTopics.admin);
  const bytesMax = fitDiskLimit(run.bytesMax, free);

  const topics: string[] = [];
  const groups: ConsumerSpec[] = [];
  while (topics.length < workload.topics) {
    signal.throwIfAborted();
    const topic = await labTopics.create(settings);
    topics.push(topic);
    for (const _ of indexes(workload.subscriptionsPerTopic))
      groups.push({ topic, groupId: await labTopics.createGroup(settings) });
  }
  for (const topic of topics) await labTopics.writeMarkers(topic, settings, signal);
  await using load = new Load(clock, run.agents, {
    access: cluster.access,
    settings,
    payloads,
    producers: indexes(workload.producersPerTopic).flatMap(() => topics),
    consumers: indexes(workload.consumerPerSubscription).flatMap(() => groups),
    keys: keysOf(workload, random),
    timestamps: "sent",
  });
  await load.open(groups.length * workload.partitionsPerTopic, signal);
  const diskBytesPerRecord =
    (workload.messageSize + DISK_OVERHEAD_BYTES) * replicaCountOf(settings);
  const guard = new DiskGuard({
    admin: labTopics.admin,
    topics,
    groups,
    bytesMax,
    diskBytesPerRecord,
  });
  using space = watchFreeSpace(labTopics.admin, clock, free);
  return await new WorkloadPhases({
    workload,
    load,
    guard,
    lowSpace: space.signal,
    clock,
    signal,
    onPeriod: run.onPeriod,
  }).run();
}
