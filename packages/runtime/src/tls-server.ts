import type { TlsOptions } from "./tls-options.ts";

/** TLS options for a server. `ca` has the CAs for verifying client certificates. */
export interface TlsServerOptions extends Pick<
  TlsOptions,
  "cert" | "key" | "pfx" | "passphrase" | "ciphers" | "minVersion" | "maxVersion"
> {
  /** Trusted CAs as PEM. No other CA is trusted, including the default ones. */
  readonly ca: string | undefined;
  /** "requested" accepts a client without a certificate, but rejects an invalid certificate. */
  readonly clientAuth: "required" | "requested" | "none";
}

/** A certificate and its key, ready for `Connection.acceptTls`. */
export interface TlsServer {
  readonly subject: string;
  /** The subject alternative names, such as `DNS:localhost` or `IP Address:127.0.0.1`. */
  readonly alternativeNames: readonly string[];
  /** Whether this server's certificate chains to `ca`, or undefined if that is unknown. */
  trustsItself(): boolean | undefined;
  /** The certificate's validity period, in milliseconds since the epoch. */
  readonly validFromMs: number;
  readonly validToMs: number;
  /** The other certificates of the chain, in the order in which they are sent. */
  readonly issuers?: readonly Pick<TlsServer, "subject" | "validFromMs" | "validToMs">[];
}
