import {
  Reject,
  serdes,
  topic,
  type TopicBatchHandler,
  type TopicBatchListenerOptions,
} from "naru";
import { Pool } from "pg";

export const products = topic("products", {
  key: serdes.string,
  value: serdes.json<{ name: string; cents: number }>(),
});

export const sinkOptions = {
  groupId: "products-sink",
  ordering: "key",
  concurrency: 4,
  batch: { maxRecords: 500, maxWaitMs: 200 },
  deadLetterTopic: true,
} as const satisfies TopicBatchListenerOptions;

/** Socket errors such as ECONNREFUSED, and a server that is disconnecting, stopping or full. */
const CONNECTION_CODES = /^(E[A-Z_]+$|08|57P0|53300)/;
/** The connection errors of `pg` itself have no code. */
const CONNECTION_MESSAGES = /^(Connection terminated|timeout exceeded when trying to connect)/;

/** A pool of `pg`, or PGlite. */
export interface Database {
  query(sql: string, parameters?: unknown[]): Promise<{ rows: unknown[] }>;
}

/** Creates a pool whose queries fail instead of waiting for a locked row or a lost server. */
export function connect(connectionString: string): Pool {
  const pool = new Pool({
    connectionString,
    connectionTimeoutMillis: 10_000,
    // A locked row delays every key of its batch until the batch fails and is split.
    lock_timeout: 1_000,
    // The client's query_timeout alone would leave the statement running on the server.
    statement_timeout: 25_000,
    query_timeout: 30_000,
  });

  // A database restart fails the idle connections. Without a listener, that would end the process.
  return pool.on("error", (error) => console.warn(`Lost a database connection: ${error.message}`));
}

/** An integer beyond 2^53 arrives as a bigint, which `JSON.stringify` alone rejects. */
function toJson(value: unknown): string {
  return JSON.stringify(value, (_key, item: unknown) =>
    typeof item === "bigint" ? JSON.rawJSON(String(item)) : item,
  );
}

/** Returns a handler that applies each batch in one transaction. `onOutage` should pause it. */
export function writeTo(
  database: Database,
  onOutage: () => void,
): TopicBatchHandler<typeof products> {
  return async (_messages, { records }) => {
    // ON CONFLICT cannot change a row twice, so each key's last record supersedes the others. If
    // that record is bad, the listener splits the batch and delivers the earlier records again.
    const lastByKey = new Map(records.map((record) => [record.key, record]));
    const changes = Array.from(lastByKey.values(), ({ key, partition, offset, value }) => ({
      id: key,
      kafka_partition: partition,
      kafka_offset: offset,
      value,
    }));

    try {
      await database.query("CALL apply_product_changes($1)", [toJson(changes)]);
    } catch (cause) {
      const { code = "", message } = cause as Error & { code?: string };
      if (CONNECTION_CODES.test(code) || CONNECTION_MESSAGES.test(message)) onOutage();

      // SQLSTATE class 22 is invalid data, and 23 a constraint violation. A value that is nested
      // too deeply exceeds a stack: here, or in PostgreSQL (54001). Other errors are retried.
      const isBadRecord = /^(22|23|54001)/.test(code) || cause instanceof RangeError;
      throw isBadRecord ? new Reject(message, { cause }) : cause;
    }
  };
}
