import type { Admin, NewTopic, TopicPartition } from "@naru/client";
import { messageOf, type Random } from "@naru/runtime";
import { shuffledBrokers } from "./nemesis.ts";
import { PARTITIONS, longTimeouts, type WorkloadContext } from "./workloads/workload.ts";

const PAUSE_MS_MAX = 8_000;
/**
 * A short timeout, so that the operator moves on to another action while the cluster is unhealthy.
 */
const SHORT_TIMEOUT = { timeoutMs: 5_000 };
/** Throttle rates in bytes per second. At the lower rates, a reassignment spans several faults. */
const THROTTLE_RATES = [1_000, 10_000, 1_000_000];
const NO_THROTTLE = 1_000_000_000;

interface OperatorContext {
  readonly admin: Admin;
  readonly random: Random;
  readonly partitions: readonly TopicPartition[];
}

/** Each partition keeps at least two replicas, so the guarantees of min.insync.replicas=2 hold. */
const actions: Readonly<Record<string, (context: OperatorContext) => Promise<unknown>>> = {
  move: (context) => {
    const partitions = context.partitions.filter(() => context.random.integer(3) === 0);
    return reassign({ ...context, partitions }, () =>
      shuffledIds(context).slice(context.random.integer(2)),
    );
  },
  drain: async (context) => {
    const [drained] = shuffledIds(context);
    await reassign(context, () => shuffledIds(context).filter((id) => id !== drained));
    await context.admin.electLeaders("preferred", undefined, SHORT_TIMEOUT);
  },
  cancel: async (context) => {
    const partitions = await context.admin.listPartitionReassignments(undefined, SHORT_TIMEOUT);
    await reassign({ ...context, partitions }, () => null);
  },
  throttle: (context) =>
    throttle(context, THROTTLE_RATES[context.random.integer(THROTTLE_RATES.length)]!),
};

/**
 * Reassigns replicas and drains brokers until the faults end. Then restores all three replicas of
 * every partition.
 */
export async function runReassignments(
  { cluster, faultsEnded, report, cancelsMoves }: WorkloadContext,
  topics: readonly NewTopic[],
): Promise<void> {
  const { clock } = cluster.sim;
  const random = cluster.sim.random.fork("operator");
  await using kafka = cluster.kafka("operator", longTimeouts);
  const partitions = topics.flatMap(({ name: topic, numPartitions }) =>
    PARTITIONS.slice(0, numPartitions).map((partition) => ({ topic, partition })),
  );
  const context = { admin: kafka.admin(), random, partitions };
  const choices = Object.entries(actions).filter(
    ([name]) => name !== "cancel" || cancelsMoves === true,
  );
  while (!faultsEnded.aborted) {
    const [name, action] = choices[random.integer(choices.length)]!;
    const outcome = await action(context).then(() => "done", messageOf);
    report(`operator: ${name}, ${outcome}`);
    await clock.after(random.integer(PAUSE_MS_MAX));
  }
  // A request that timed out may still take effect, so the result is checked after a delay.
  for (let isFullyReplicated = false; !isFullyReplicated;) {
    try {
      await throttle(context, NO_THROTTLE);
      await reassign(context, () => shuffledIds(context));
      await clock.after(PAUSE_MS_MAX);
      const described = (
        await context.admin.describeTopics(topics.map(({ name }) => name))
      ).flatMap((topic) => topic.partitions);
      isFullyReplicated = described.every(({ isr }) => isr.length === 3);
    } catch (error) {
      report(`operator: ${messageOf(error)}`);
      await clock.after(PAUSE_MS_MAX);
    }
  }
}

function reassign(
  { admin, partitions }: OperatorContext,
  targetOf: () => readonly number[] | null,
): Promise<void> {
  return admin.alterPartitionReassignments(
    partitions.map((each) => ({ ...each, targetReplicas: targetOf() })),
    SHORT_TIMEOUT,
  );
}

function throttle({ admin, partitions }: OperatorContext, rate: number): Promise<void> {
  const throttleConfigs = (key: string, value: string): Record<string, string> => ({
    [`leader.replication.throttled.${key}`]: value,
    [`follower.replication.throttled.${key}`]: value,
  });
  const names = new Set(partitions.map(({ topic }) => topic));
  const topics = Array.from(
    names,
    (name) => ({ type: "topic", name, set: throttleConfigs("replicas", "*") }) as const,
  );
  return admin.incrementalAlterConfigs(
    [{ type: "broker", name: "", set: throttleConfigs("rate", String(rate)) }, ...topics],
    SHORT_TIMEOUT,
  );
}

function shuffledIds({ random }: OperatorContext): number[] {
  return shuffledBrokers(random).map((name) => Number(name.slice(1)));
}
