import type { Logger, Runtime, TlsOptions } from "@naru/runtime";
import type { RequestWatch } from "./request-queue.ts";
import type { CustomLogin, SaslOptions } from "./sasl/sasl-options.ts";

/** The host and port of a broker's listener. */
export interface BrokerAddress {
  readonly host: string;
  readonly port: number;
}

/** Options of a connection to one broker. */
export interface ConnectionOptions {
  readonly runtime: Runtime;
  readonly clientId: string;
  /** Receives warnings about credentials that could not be refreshed. */
  readonly logger?: Logger | undefined;
  /** Maximum time to establish the connection, including the TLS handshake. */
  readonly connectTimeoutMs: number;
  readonly requestTimeoutMs: number;
  /** How many of the host name's IP addresses to move to the end of their list. Default: 0. */
  readonly addressRotation?: number | undefined;
  /** Encrypts the connection: `security.protocol` SSL or SASL_SSL. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Authenticates, and re-authenticates before the session expires (SASL_PLAINTEXT or SASL_SSL).
   */
  readonly sasl?: SaslOptions | CustomLogin | undefined;
  /** Maximum time to authenticate. Default: `connectTimeoutMs` plus `requestTimeoutMs`. */
  readonly loginTimeoutMs?: number | undefined;
  /** How long before expiry a session is renewed. Default: after 85% to 95% of its lifetime. */
  readonly renewLoginBeforeMs?: number | undefined;
  /** Maximum number of requests in flight. Further requests are queued. Default: no limit. */
  readonly maxInFlightRequests?: number | undefined;
  readonly watch?: RequestWatch | undefined;
  /** Called when a request timeout has closed the connection. */
  readonly onRequestTimeout?: ((address: BrokerAddress) => void) | undefined;
}

/** Options of one request. */
export interface RequestOptions {
  readonly version?: number;
  readonly timeoutMs?: number;
  /** How long the broker may hold the request on purpose, as in a long poll. Default: 0. */
  readonly maxWaitMs?: number;
  /** For a Produce with acks=0. The request resolves to undefined once it is written. */
  readonly isUnanswered?: boolean;
  /** Whether the request is part of the SASL exchange, which blocks all other requests. */
  readonly isLogin?: boolean;
  /** When the request entered the queue, in milliseconds since the epoch. */
  readonly queuedAtMs?: number;
  /** Supplies the buffer for each response that arrives while this is the oldest request. */
  readonly allocate?: (bytes: number) => Uint8Array;
}
