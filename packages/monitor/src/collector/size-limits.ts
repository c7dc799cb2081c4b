// Finds the partitions that a Naru broker trims to stay within `naru.retention.total.bytes`.
import { requestConfigs } from "@naru/client/tools";
import type { PartitionState } from "../state/topic-state.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { byLeader } from "./log-offsets.ts";
import type { Poll } from "./poll.ts";

const BYTES = "naru.retention.total.bytes";
const EXCLUDE = "naru.retention.total.exclude";
/** Most brokers have no such limit, and brokers log every denied request. */
const NO_LIMIT_VALID_MS = 6 * HOUR_MS;

interface SizeLimit {
  /** The topics that are exempt from the limit. Undefined if no limit is known. */
  readonly exempt?: RegExp;
  readonly goodUntilMs: number;
}

/** By node id. */
export type SizeLimits = Map<number, SizeLimit>;

/** Sets `isSizeLimited` for these partitions, and adds their leaders to `limits`. */
export async function readSizeLimits(
  poll: Poll,
  logs: Iterable<PartitionState>,
  limits: SizeLimits,
): Promise<void> {
  await poll.forEachBroker(logs, byLeader, async (nodeId, brokerLogs) => {
    const isDue = poll.context.nowMs >= (limits.get(nodeId)?.goodUntilMs ?? 0);
    if (isDue && brokerLogs.some(isEligible)) limits.set(nodeId, await readSizeLimit(poll, nodeId));

    const exempt = limits.get(nodeId)?.exempt;
    for (const log of brokerLogs)
      log.isSizeLimited = isEligible(log) && exempt?.test(log.topic.name) === false;
  });
}

function isEligible({ topic: { limits }, view }: PartitionState): boolean {
  const expires = limits.deletes && !limits.compacts && limits.retentionMs < Infinity;
  return expires && view.replicas.length === 1;
}

/** A denied request is not reported, because most brokers have no such limit. */
async function readSizeLimit(poll: Poll, nodeId: number): Promise<SizeLimit> {
  const broker = { type: "broker", name: String(nodeId) } as const;
  const response = await poll
    .withTimeout(requestConfigs(poll.cluster, nodeId, [broker], { keys: [BYTES, EXCLUDE] }))
    .catch(() => undefined);

  const { nowMs } = poll.context;
  if (response === undefined) return { goodUntilMs: nowMs + MINUTE_MS };

  const values = new Map(response.results[0]?.configs.map(({ name, value }) => [name, value]));
  return Number(values.get(BYTES)) > 0
    ? { exempt: new RegExp(`^(?:${values.get(EXCLUDE)})$`, "i"), goodUntilMs: nowMs + MINUTE_MS }
    : { goodUntilMs: nowMs + NO_LIMIT_VALID_MS };
}
