import { Admin } from "@naru/client/tools";
import type { Position } from "../watched/position.ts";
import type { WatchedLog } from "../watched/watched-topic.ts";
import { LATEST, listOffsets } from "./log-offsets.ts";
import type { Look } from "./look.ts";

const OWNERS_PER_LOOK_MAX = 10;

/** Learns whether these positions stand before an open transaction, and whose it is. */
export async function readOpenTransactions(
  look: Look,
  standing: readonly Position[],
): Promise<void> {
  const stable = new Map<WatchedLog, number>();
  const asked = new Set([
    ...standing.map(({ log }) => log),
    ...look.watched.logs.filter((log) => log.openTransaction !== undefined),
  ]);
  await listOffsets(look, asked, { timestamp: LATEST, isCommitted: true }, (log, offset) => {
    if (log.openTransaction?.offset === offset) return;
    log.openTransaction = undefined;
    if (offset < (log.endOffset ?? 0)) stable.set(log, offset);
  });
  const holding = new Set(
    standing.filter((each) => stable.get(each.log) === each.nextRecordOffset).map(({ log }) => log),
  );
  const named = [...holding].slice(0, OWNERS_PER_LOOK_MAX).map(async (log) => {
    const offset = stable.get(log)!;
    log.openTransaction = { offset, owner: await ownerOf(look, log, offset) };
  });
  await Promise.all(named);
}

/** The transactional id, or the producer id, or null: as far as the monitor's rights go. */
async function ownerOf(look: Look, log: WatchedLog, offset: number): Promise<string | null> {
  const admin = new Admin(look.cluster);
  const place = { topic: log.topic.name, partition: log.view.index };
  const [described] = await look.inTime(admin.describeProducers([place])).catch(() => []);
  const producerId = described?.producers.find(
    (each) => each.transactionStartOffset === offset,
  )?.producerId;
  if (producerId === undefined) return null;
  const [listed] = await look
    .inTime(admin.listTransactions({ producerIds: [producerId] }))
    .catch(() => []);
  return listed?.transactionalId ?? `producer ${producerId}`;
}
