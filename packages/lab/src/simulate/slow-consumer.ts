import { connect } from "../cluster/access.ts";
import type { LabCluster } from "../cluster/lab-cluster.ts";
import { LabTopics } from "../cluster/lab-topics.ts";
import { RECOVERY_LIMIT_MS } from "../failures/trial.ts";
import type { Settings } from "../goals/settings.ts";
import { indexes } from "../statistics.ts";

const BACKLOG_COUNT = 1_000;
const WORK_MS = 1_000;

export interface SlowConsumerResult {
  /** Time that the consumer spent on the records of one poll. */
  readonly workSeconds: number;
  /** Whether the consumer was still a member afterwards, so that it could commit. */
  readonly isCommitted: boolean;
}

/**
 * Polls once from a backlog, spends a second on each record, and commits. The cluster must run in
 * virtual time, because that takes minutes and leaves the topic behind.
 */
export async function runSlowConsumer(
  cluster: LabCluster,
  { settings, signal }: { readonly settings: Settings; readonly signal: AbortSignal },
): Promise<SlowConsumerResult> {
  await using stack = new AsyncDisposableStack();
  const topics = stack.adopt(new LabTopics(cluster), (each) => each.closeWithoutDeleting());
  const topic = await topics.create(settings);
  const backlog = indexes(BACKLOG_COUNT).map(() => ({ topic, partition: 0, value: "job" }));
  await stack.use(connect(cluster)).producer().send(backlog);

  const consumer = stack.use(connect(cluster, { side: "consumer", settings })).consumer({
    groupId: await topics.createGroup(settings),
    topics: [topic],
    autoOffsetReset: "earliest",
  });
  const records = await consumer.poll({ signal, timeoutMs: RECOVERY_LIMIT_MS });
  const last = records.at(-1);
  if (last === undefined) throw new Error(`no record arrived within ${RECOVERY_LIMIT_MS} ms.`);

  const workMs = records.length * WORK_MS;
  await cluster.runtime.clock.after(workMs, signal);

  const workSeconds = workMs / 1_000;
  try {
    await consumer.commit(last);
    return { workSeconds, isCommitted: true };
  } catch (error) {
    if ((error as { code?: string }).code !== "ILLEGAL_GENERATION") throw error;
    return { workSeconds, isCommitted: false };
  }
}
