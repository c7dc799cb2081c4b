import type { Runtime } from "@naru/runtime";
import type { Exchange } from "./exchange.ts";

/** The credentials of a client, by Kafka's `sasl.mechanism`. */
export type SaslOptions = PasswordLogin | TokenLogin;

export interface PasswordLogin {
  /** PLAIN sends the password itself: only over TLS. */
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly username: string;
  readonly password: string;
}

export interface TokenLogin {
  readonly mechanism: "OAUTHBEARER";
  /** Called for a token at each login: for each connection, and again before a session ends. */
  readonly token: (runtime: Runtime) => Promise<OAuthToken>;
}

/** A bearer token (RFC 6750) and what else the server wants to know (KIP-342). */
export interface OAuthToken {
  readonly value: string;
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

/** A mechanism that the caller speaks itself. */
export interface CustomLogin {
  /** Its name in SaslHandshake. */
  readonly mechanism: string;
  /** Called after the handshake, for each connection and each renewal. A rejection fails it. */
  converse(
    exchange: Exchange,
    broker: { readonly host: string; readonly port: number },
  ): Promise<void>;
}
