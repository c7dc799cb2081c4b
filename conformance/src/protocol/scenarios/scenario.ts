import { within } from "@naru/harness/waiting";
import type { WireConnection } from "@naru/harness/wire/connection";

const RESPONSE_TIMEOUT_MS = 4_000;

/** The responses of a scenario as text, keyed by request description, in request order. */
export type Responses = Map<string, string>;

/** Sends requests to one broker, and records the responses as comparable text. */
export class Scenario {
  readonly responses: Responses = new Map();
  #connection: WireConnection;
  readonly #open: () => Promise<WireConnection>;

  constructor(connection: WireConnection, open: () => Promise<WireConnection>) {
    this.#connection = connection;
    this.#open = open;
  }

  /** Sends a request on the shared connection, and records the response. */
  async probe(
    label: string,
    sendRequest: (connection: WireConnection) => Promise<unknown>,
  ): Promise<void> {
    if (this.#connection.isClosed) this.#connection = await this.#open();
    await this.#record(label, this.#connection, sendRequest);
  }

  /** The shared connection. `probe` reopens it after the broker has closed it. */
  get connection(): WireConnection {
    return this.#connection;
  }

  /** Like `probe`, but on a separate connection, for requests that may make the broker close it. */
  async probeOnNewConnection(
    label: string,
    sendRequest: (connection: WireConnection) => Promise<unknown>,
  ): Promise<void> {
    using connection = await this.#open();
    await this.#record(label, connection, sendRequest);
  }

  async #record(
    label: string,
    connection: WireConnection,
    sendRequest: (connection: WireConnection) => Promise<unknown>,
  ): Promise<void> {
    if (this.responses.has(label)) throw new Error(`'${label}' is asked twice.`);
    const summary = await within(label, RESPONSE_TIMEOUT_MS, sendRequest(connection)).catch(
      (error: unknown) => {
        if (connection.isClosed) return undefined;
        return error instanceof Error ? error.message : String(error);
      },
    );
    this.responses.set(label, summary === undefined ? "closed" : textOf(summary));
  }
}

/** Serializes a value as JSON with sorted keys, and with bytes in hexadecimal. */
function textOf(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => {
    if (part instanceof Uint8Array) return Buffer.from(part).toString("hex");
    if (typeof part === "object" && part !== null && !Array.isArray(part)) {
      return Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)));
    }
    return part;
  });
}
