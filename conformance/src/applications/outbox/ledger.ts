// Each transaction appends its event to its key's row in the table `ledger`. The row lock makes
// that list the commit order, independently of the outbox.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { Database, Transaction } from "../../../../examples/postgres-outbox/src/database.ts";
import type { addEvent } from "../../../../examples/postgres-outbox/src/outbox.ts";

const WRITER_COUNT = 8;
const KEY_COUNT = 8;
const TRANSACTIONS_PER_WRITER = 30;

/** The tables of committed events, and of the events that the consumer applied. */
export const ledgerTables = ["ledger", "applied"].map(
  (name) => `CREATE TABLE ${name} (key text PRIMARY KEY, events text[])`,
);

/** Counts of events that the consumer applied incorrectly, by kind of error. */
export type Audit = Record<"lost" | "repeated" | "uncommitted" | "reordered", number>;

/** Appends an event to the list of its key. */
export async function append(
  tx: Transaction,
  table: "ledger" | "applied",
  { key, value }: { key: string; value: string },
): Promise<void> {
  await tx.query(
    `INSERT INTO ${table} VALUES ($1, ARRAY[$2])
      ON CONFLICT (key) DO UPDATE SET events = ${table}.events || excluded.events`,
    [key, value],
  );
}

/** Runs overlapping transactions, and rolls back a tenth of them. */
export async function writeConcurrently(database: Database, add: typeof addEvent): Promise<void> {
  const rollback = new Error("rollback");
  const write = async (random: SeededRandom): Promise<void> => {
    for (let count = 0; count < TRANSACTIONS_PER_WRITER; count += 1) {
      const event = { topic: "events", key: `k${random.below(KEY_COUNT)}`, value: randomUUID() };
      try {
        await database.transaction(async (tx) => {
          await add(tx, event);
          await sleep(random.chance(0.1) ? 100 : 2);
          await append(tx, "ledger", event);
          if (random.chance(0.1)) throw rollback;
        });
      } catch (error) {
        if (error !== rollback) throw error;
      }
    }
  };
  await Promise.all(
    Array.from({ length: WRITER_COUNT }, (_, at) => write(new SeededRandom(seedOfRun() + at))),
  );
}

/** Compares the applied events with the ledger. */
export async function audit(tx: Transaction): Promise<Audit> {
  const { rows } = await tx.query<{ committed: string[]; applied: string[] }>(
    `SELECT coalesce(ledger.events, '{}') AS committed, coalesce(applied.events, '{}') AS applied
      FROM ledger FULL JOIN applied USING (key)`,
  );
  const counts = { lost: 0, repeated: 0, uncommitted: 0, reordered: 0 };
  for (const { committed, applied } of rows) {
    const ranks = Array.from(new Set(applied), (event) => committed.indexOf(event));
    counts.lost += committed.filter((event) => !applied.includes(event)).length;
    counts.repeated += applied.length - ranks.length;
    counts.uncommitted += ranks.filter((rank) => rank < 0).length;
    counts.reordered += ranks.filter((rank, at) => rank < (ranks[at - 1] ?? 0)).length;
  }
  return counts;
}
