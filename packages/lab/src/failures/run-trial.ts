import { LabTopics } from "../cluster/lab-topics.ts";
import { replicaCountOf } from "../goals/settings.ts";
import { failBrokers } from "./fail-brokers.ts";
import type { Failure } from "./failures.ts";
import { killConsumer } from "./kill-consumer.ts";
import { SteadyWriter } from "./steady-writer.ts";
import { untilRecovered, type Trial, type TrialOutcome } from "./trial.ts";

/** Number of brokers that host the topic and may be taken down, unless it has more replicas. */
const BROKER_COUNT = 3;

export interface TrialPlan extends Pick<Trial, "cluster" | "settings" | "chance" | "signal"> {
  /** Called if a topic could not be deleted. The trial's outcome is still valid. */
  readonly onLeftover: (error: unknown) => void;
}

/** Injects one failure under load, and measures the data loss and the outage. */
export async function runTrial(
  { script }: Pick<Failure, "script">,
  plan: TrialPlan,
): Promise<TrialOutcome> {
  const { cluster, settings, signal } = plan;
  const topics = new LabTopics(cluster);
  let writer: SteadyWriter | undefined;

  try {
    const { nodes } = await topics.admin.describeCluster({ signal });
    const brokerIds = nodes
      .map(({ nodeId }) => nodeId)
      .sort((a, b) => a - b)
      .slice(0, Math.max(BROKER_COUNT, replicaCountOf(settings)));
    const topic = await topics.create(settings, brokerIds);
    await topics.writeMarkers(topic, settings, signal);

    writer = new SteadyWriter(cluster, topic, settings);
    const trial = { ...plan, topics, topic, brokerIds, writer };
    if (!(await untilRecovered(trial, () => trial.writer.ledger.hasReached("acknowledged", 0)))) {
      throw new Error(
        `${topic}: no write was acknowledged before the failure. Is the cluster down?`,
      );
    }
    return await (script === undefined ? killConsumer(trial) : failBrokers(trial, script));
  } finally {
    await writer?.close(0);
    const isClusterDiscarded = cluster.own !== undefined && signal.aborted;
    await (isClusterDiscarded
      ? topics.closeWithoutDeleting()
      : topics.close().catch(plan.onLeftover));
  }
}
