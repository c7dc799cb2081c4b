import type { TlsServer } from "@naru/runtime";
import type { SaslExchange } from "../security/sasl/sasl-exchange.ts";

/** How a listener protects its connections, and learns who is there. */
export interface ListenerSecurity {
  readonly tls: ListenerTls | undefined;
  /** By their names; undefined on a listener without SASL. */
  readonly mechanisms: ReadonlyMap<string, SaslMechanism> | undefined;
  /** `naru.login.timeout.ms` */
  readonly loginTimeoutMs: number;
  /** `connection.failed.authentication.delay.ms` */
  readonly failureDelayMs: number;
  /** `sasl.server.max.receive.size` */
  readonly loginFrameMaxBytes: number;
  report(login: LoginReport): void;
}

export interface ListenerTls {
  /** The certificate of the moment. */
  readonly server: TlsServer;
  /** The user that a client's certificate (DER) stands for; throws when no rule names one. */
  userOf(certificate: Uint8Array): string;
}

export interface SaslMechanism {
  readonly exchange: SaslExchange;
  /** `connections.max.reauth.ms`; Infinity for sessions without an end. */
  readonly sessionMaxMs: number;
}

/** A login that has succeeded or failed. */
export interface LoginReport {
  readonly clientHost: string;
  readonly listenerName: string;
  /** A SASL mechanism, or SSL; undefined when the client has named none. */
  readonly mechanism: string | undefined;
  /** After a failure: whom the client said it is. */
  readonly user: string | undefined;
  /** Kafka's sentence, and what the client is not told. */
  readonly failure?: { readonly message: string; readonly reason: string };
}
