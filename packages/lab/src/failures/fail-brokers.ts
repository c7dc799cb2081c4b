import { connect } from "../cluster/access.ts";
import { partitionCountOf } from "../goals/settings.ts";
import type { ScriptContext } from "./failures.ts";
import { GapTracker } from "./gap-tracker.ts";
import { recordConsumed, untilRecovered, type Trial, type TrialOutcome } from "./trial.ts";

/** The default broker.heartbeat.interval.ms. The failure occurs at a random point within it. */
const HEARTBEAT_MS = 2_000;
const REQUEST_LIMIT_MS = 5_000;

/** Runs a failure script, waits for the cluster to recover, and audits the topic's records. */
export async function failBrokers(
  trial: Trial,
  script: (context: ScriptContext) => Promise<void>,
): Promise<TrialOutcome> {
  const { cluster, settings, signal, writer, topics, topic } = trial;
  const { clock } = cluster.runtime;
  const { ledger } = writer;
  await clock.after(trial.chance * HEARTBEAT_MS, signal);

  const gaps = new GapTracker(clock, partitionCountOf(settings));
  writer.onAcknowledged = (partition) => gaps.record(partition);
  await runScript(trial, script);

  const { tickCount } = ledger;
  const hasRecovered = await untilRecovered(
    trial,
    () => ledger.hasReached("acknowledged", tickCount) && isInSync(trial),
  );
  const gapSeconds = gaps.longestSeconds;
  if (!hasRecovered) return { gapSeconds, audit: undefined };

  await writer.close(REQUEST_LIMIT_MS);
  // With acks=1 the newest records may still be above the high watermark, and would count as lost.
  await topics.writeMarkers(topic, settings, signal);

  await using kafka = connect(cluster);
  const consumer = kafka.consumer({ groupId: null, topics: [topic], autoOffsetReset: "earliest" });
  for await (const { records } of consumer.batches({ until: "end", signal }))
    recordConsumed(trial, records);
  signal.throwIfAborted();
  return { gapSeconds, audit: ledger.audit() };
}

/** Runs the script, and restarts any broker that is still down, even if the script throws. */
async function runScript(
  trial: Trial,
  script: (context: ScriptContext) => Promise<void>,
): Promise<void> {
  const { cluster, signal } = trial;
  const down = new Set<number>();
  const start: ScriptContext["start"] = async (brokerIds) => {
    for (const id of brokerIds) down.delete(id);
    await Promise.all(brokerIds.map((id) => cluster.start(id)));
  };

  const takeDown: ScriptContext["takeDown"] = async (method, brokerIds) => {
    signal.throwIfAborted();
    await Promise.all(
      brokerIds.map(async (id) => {
        await (cluster[method]?.(id) ?? cluster.kill(id));
        down.add(id);
      }),
    );
  };

  try {
    await script({
      ...trial,
      wait: (ms) => cluster.runtime.clock.after(ms, signal),
      takeDown,
      start,
    });
  } finally {
    await start([...down]);
  }
}

function isInSync({ topics, topic, signal }: Trial): Promise<boolean> {
  return topics.admin.describeTopic(topic, { signal, timeoutMs: REQUEST_LIMIT_MS }).then(
    ({ partitions }) => partitions.every(({ isr, replicas }) => isr.length === replicas.length),
    () => false,
  );
}
