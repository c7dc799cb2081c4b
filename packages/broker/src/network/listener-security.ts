import type { TlsServer } from "@naru/runtime";
import type { SaslExchange } from "../security/sasl/sasl-exchange.ts";

/** The encryption and authentication settings of a listener. */
export interface ListenerSecurity {
  readonly tls: ListenerTls | undefined;
  /** SASL mechanisms by name. Undefined on a listener without SASL. */
  readonly mechanisms: ReadonlyMap<string, SaslMechanism> | undefined;
  /** `naru.login.timeout.ms` */
  readonly loginTimeoutMs: number;
  /** `connection.failed.authentication.delay.ms` */
  readonly failureDelayMs: number;
  /** `sasl.server.max.receive.size` */
  readonly saslFrameMaxBytes: number;
  report(outcome: AuthenticationReport): void;
}

export interface ListenerTls {
  /** The TLS server with the current certificate. */
  readonly server: TlsServer;
  /** Maps a client certificate (DER) to a user name. Throws if no mapping rule matches. */
  userOf(certificate: Uint8Array): string;
}

export interface SaslMechanism {
  readonly exchange: SaslExchange;
  /** `connections.max.reauth.ms`, or Infinity if sessions do not expire. */
  readonly sessionMaxMs: number;
}

/** The outcome of an authentication attempt. */
export interface AuthenticationReport {
  readonly clientHost: string;
  readonly listenerName: string;
  /** The SASL mechanism, or SSL. Undefined if the client has not selected one. */
  readonly mechanism: string | undefined;
  /** The user name. After a failure, this is only the name that the client claimed. */
  readonly user: string | undefined;
  /** Kafka's error message, and the detailed reason, which is not sent to the client. */
  readonly failure?: { readonly message: string; readonly reason: string };
}
