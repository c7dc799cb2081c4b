import { Reject, type RecordHeaders } from "naru";
import type { Database, Transaction } from "./database.ts";

/** One row per event. An offset would not do, because a repeated event has a new offset. */
export const inboxTable = `CREATE TABLE IF NOT EXISTS inbox (
  group_id text,
  event_id text,
  processed_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (group_id, event_id)
)`;

/** Runs `apply` in a transaction, unless the group has already committed one for this event. */
export async function applyOnce(
  database: Database,
  { groupId, headers }: { groupId: string; headers: RecordHeaders },
  apply: (tx: Transaction) => Promise<unknown>,
): Promise<void> {
  const eventId = headers.get("id")?.toString();
  if (!eventId) throw new Reject("The record has no id header.");
  await database.transaction(async (tx) => {
    // A concurrent delivery of the same event waits here until the first commits or rolls back.
    const { rows } = await tx.query(
      "INSERT INTO inbox (group_id, event_id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING 1",
      [groupId, eventId],
    );
    if (rows.length > 0) await apply(tx);
  });
}
