// Publishes the outbox at least once, and in commit order for each key.
//
// The relay keeps no cursor, because a row can commit after a row with a higher ID. It reads the
// oldest rows, and deletes exactly those that Kafka acknowledged. A crash before the delete commits
// repeats events, and the inbox discards the duplicates.
import { setTimeout as sleep } from "node:timers/promises";
import type { Kafka, Producer } from "naru";
import type { Database, Transaction } from "./database.ts";
import type { OutboxEvent } from "./outbox.ts";

const BATCH_ROWS_MAX = 100;
const POLL_INTERVAL_MS = 200;

interface Row extends OutboxEvent {
  readonly id: string;
  readonly event_id: string;
}

/** Starts a relay that retries every failure until it is disposed of. Several relays may run. */
export function startRelay(database: Database, kafka: Kafka): AsyncDisposable {
  // A send fails before the database's timeout for an idle transaction.
  const producer = kafka.producer({
    lingerMs: 0,
    maxBlockMs: 5_000,
    requestTimeoutMs: 5_000,
    deliveryTimeoutMs: 15_000,
  });
  const stop = new AbortController();
  const running = (async () => {
    while (!stop.signal.aborted) {
      const count = await database.transaction((tx) => publishBatch(tx, producer)).catch(report);
      if (count !== BATCH_ROWS_MAX) await sleep(POLL_INTERVAL_MS);
    }
  })();
  return {
    async [Symbol.asyncDispose]() {
      stop.abort();
      await running;
      await producer.close();
    },
  };
}

/** Returns the number of published events, which is 0 while another relay holds the lock. */
async function publishBatch(tx: Transaction, producer: Producer): Promise<number> {
  const lock = await tx.query<{ acquired: boolean }>(
    "SELECT pg_try_advisory_xact_lock(hashtext('outbox relay')) AS acquired",
  );
  if (!lock.rows[0]!.acquired) return 0;
  const { rows } = await tx.query<Row>("SELECT * FROM outbox ORDER BY id LIMIT $1", [
    BATCH_ROWS_MAX,
  ]);
  const published: string[] = [];
  // One event of a key is in flight at a time, so that none overtakes an event that fails.
  const publishInOrder = async (events: Row[]): Promise<void> => {
    for (const { id, event_id, topic, key, value } of events) {
      await producer.send({ topic, key, value, headers: { id: event_id } });
      published.push(id);
    }
  };
  const byKey = Map.groupBy(rows, ({ topic, key }) => `${topic} ${key}`);
  await Promise.all(Array.from(byKey.values(), (events) => publishInOrder(events).catch(report)));
  await tx.query("DELETE FROM outbox WHERE id = ANY($1)", [published]);
  return published.length;
}

function report(error: unknown): void {
  console.error(`The relay will retry after this failure: ${String(error)}`);
}
