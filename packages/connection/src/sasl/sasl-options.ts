import type { Logger, Runtime } from "@naru/runtime";
import type { Exchange } from "./exchange.ts";

/** The credentials of a client, by Kafka's `sasl.mechanism`. */
export type SaslOptions = PasswordLogin | TokenLogin;

/** SASL authentication with a user name and password. */
export interface PasswordLogin {
  /** PLAIN sends the password in clear text, so use it only over TLS. */
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly username: string;
  readonly password: string;
}

/** SASL authentication with a bearer token. */
export interface TokenLogin {
  readonly mechanism: "OAUTHBEARER";
  /** Returns a token. Called for each connection, and again before a session expires. */
  readonly token: (
    runtime: Runtime,
    broker?: { readonly host: string; readonly port: number },
    logger?: Logger,
  ) => Promise<OAuthToken>;
}

/** A bearer token (RFC 6750) with optional SASL extensions (KIP-342). */
export interface OAuthToken {
  readonly value: string;
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

/** A custom SASL mechanism that the caller implements. */
export interface CustomLogin {
  /** The mechanism name to send in SaslHandshake. */
  readonly mechanism: string;
  /** Called after the handshake for each authentication. A rejection fails the authentication. */
  converse(
    exchange: Exchange,
    broker: { readonly host: string; readonly port: number },
  ): Promise<void>;
}
