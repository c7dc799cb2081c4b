import { Pool } from "pg";

/** Limits every wait, so that a lost server or a frozen process does not block others for ever. */
const TIMEOUT_MS = 30_000;

/** An open database transaction. */
export interface Transaction {
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- as in pg and PGlite
  query<Row extends object>(sql: string, parameters?: unknown[]): Promise<{ rows: Row[] }>;
}

/** A PostgreSQL database. PGlite implements this interface. */
export interface Database extends AsyncDisposable {
  /** Commits if `work` resolves, and rolls back if it rejects. */
  transaction<Result>(work: (tx: Transaction) => Promise<Result>): Promise<Result>;
}

/** Connects to a PostgreSQL server. */
export function connect(url: string): Database {
  const pool = new Pool({
    connectionString: url,
    connectionTimeoutMillis: TIMEOUT_MS,
    query_timeout: TIMEOUT_MS,
    idle_in_transaction_session_timeout: TIMEOUT_MS,
  });
  // Without these listeners, a lost connection would end the process. Its next query fails instead.
  pool.on("error", () => {}).on("connect", (client) => client.on("error", () => {}));
  return {
    async transaction(work) {
      const client = await pool.connect();
      try {
        await client.query("BEGIN ISOLATION LEVEL READ COMMITTED");
        const result = await work(client);
        // If `work` caught an SQL error, COMMIT succeeds but rolls back.
        const { command } = await client.query("COMMIT");
        if (command !== "COMMIT")
          throw new Error("The transaction was rolled back after an error.");
        client.release();
        return result;
      } catch (error) {
        // Closing the connection rolls back, even if a query is still running.
        client.release(true);
        throw error;
      }
    },
    [Symbol.asyncDispose]: () => pool.end(),
  };
}
