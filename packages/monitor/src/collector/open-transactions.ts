import { PublicAdmin } from "@naru/client/tools";
import type { Position } from "../state/position.ts";
import type { PartitionState } from "../state/topic-state.ts";
import { LATEST, listOffsets } from "./log-offsets.ts";
import type { Poll } from "./poll.ts";

const OWNERS_PER_POLL_MAX = 10;

/** Finds out whether an open transaction blocks these positions, and which producer owns it. */
export async function readOpenTransactions(
  poll: Poll,
  stalled: readonly Position[],
): Promise<void> {
  const lastStableOffsets = new Map<PartitionState, number>();
  const logs = new Set([
    ...stalled.map(({ log }) => log),
    ...poll.clusterState.logs.filter((log) => log.openTransaction !== undefined),
  ]);
  await listOffsets(poll, logs, { timestamp: LATEST, isCommitted: true }, (log, offset) => {
    if (log.openTransaction?.offset === offset) return;
    log.openTransaction = undefined;
    if (offset < (log.endOffset ?? 0)) lastStableOffsets.set(log, offset);
  });

  const blockedLogs = new Set(
    stalled
      .filter((each) => lastStableOffsets.get(each.log) === each.nextRecordOffset)
      .map(({ log }) => log),
  );
  const ownerLookups = [...blockedLogs].slice(0, OWNERS_PER_POLL_MAX).map(async (log) => {
    const offset = lastStableOffsets.get(log)!;
    log.openTransaction = { offset, owner: await ownerOf(poll, log, offset) };
  });
  await Promise.all(ownerLookups);
}

/** Returns the transactional id, the producer id or null, depending on the monitor's ACLs. */
async function ownerOf(poll: Poll, log: PartitionState, offset: number): Promise<string | null> {
  const admin = new PublicAdmin(poll.cluster);
  const topicPartition = { topic: log.topic.name, partition: log.view.index };
  const [described] = await poll
    .withTimeout(admin.describeProducers([topicPartition]))
    .catch(() => []);
  const producer = described?.producers.find((each) => each.transactionStartOffset === offset);
  const producerId = producer?.exactProducerId ?? producer?.producerId;
  if (producerId === undefined) return null;
  const [listed] = await poll
    .withTimeout(admin.listTransactions({ producerIds: [producerId] }))
    .catch(() => []);
  return listed?.transactionalId ?? `producer ${producerId}`;
}
