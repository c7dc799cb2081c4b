// Finds the partitions that a Naru broker trims to stay within `naru.retention.total.bytes`.
import { requestConfigs } from "@naru/client/tools";
import type { PartitionState } from "../state/topic-state.ts";
import { byLeader } from "./log-offsets.ts";
import type { Poll } from "./poll.ts";

const BYTES = "naru.retention.total.bytes";
const EXCLUDE = "naru.retention.total.exclude";

/** For each broker, the topics that are exempt from its limit. Null if no limit is known. */
export type SizeLimits = Map<number, RegExp | null>;

/** Sets `isSizeLimited` for these partitions, and adds their leaders to `limits`. */
export async function readSizeLimits(
  poll: Poll,
  logs: Iterable<PartitionState>,
  limits: SizeLimits,
): Promise<void> {
  await poll.forEachBroker(logs, byLeader, async (nodeId, brokerLogs) => {
    if (!limits.has(nodeId) && brokerLogs.some(isEligible))
      limits.set(nodeId, await readExemptTopics(poll, nodeId));

    const exempt = limits.get(nodeId);
    for (const log of brokerLogs)
      log.isSizeLimited = isEligible(log) && exempt?.test(log.topic.name) === false;
  });
}

function isEligible({ topic: { limits }, view }: PartitionState): boolean {
  const expires = limits.deletes && !limits.compacts && limits.retentionMs < Infinity;
  return expires && view.replicas.length === 1;
}

/** A denied request is not reported, because most brokers have no such limit. */
async function readExemptTopics(poll: Poll, nodeId: number): Promise<RegExp | null> {
  const broker = { type: "broker", name: String(nodeId) } as const;
  const response = await poll
    .withTimeout(requestConfigs(poll.cluster, nodeId, [broker], { keys: [BYTES, EXCLUDE] }))
    .catch(() => undefined);

  const values = new Map(response?.results[0]?.configs.map(({ name, value }) => [name, value]));
  return Number(values.get(BYTES)) > 0 ? new RegExp(`^(?:${values.get(EXCLUDE)})$`, "i") : null;
}
