import type { Transaction } from "./database.ts";

/** Below Kafka's default limit of 1 MiB. An event that Kafka rejects would block later events. */
const EVENT_BYTES_MAX = 1_000_000;

/** The value is `bytea`, because `jsonb` reorders properties and rejects \u0000. */
export const outboxTable = `CREATE TABLE IF NOT EXISTS outbox (
  id bigint GENERATED ALWAYS AS IDENTITY (CACHE 1) PRIMARY KEY,
  event_id uuid NOT NULL DEFAULT gen_random_uuid(),
  topic text NOT NULL,
  key text NOT NULL,
  value bytea NOT NULL
)`;

/** A record that is already serialized. */
export interface OutboxEvent {
  readonly topic: string;
  readonly key: string;
  readonly value: string | Uint8Array;
}

/** Stores an event, which is published only if the transaction commits. */
export async function addEvent(tx: Transaction, { topic, key, value }: OutboxEvent): Promise<void> {
  const bytes = Buffer.from(value);
  if (Buffer.byteLength(key) + bytes.length > EVENT_BYTES_MAX)
    throw new RangeError(`The event for topic ${topic} exceeds ${EVENT_BYTES_MAX} bytes.`);
  // IDs are assigned at insert, not at commit. The lock makes both orders the same for one key.
  await tx.query("SELECT pg_advisory_xact_lock(hashtext($1), hashtext($2))", [topic, key]);
  await tx.query("INSERT INTO outbox (topic, key, value) VALUES ($1, $2, $3)", [topic, key, bytes]);
}
