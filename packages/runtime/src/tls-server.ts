import type { TlsOptions } from "./tls-options.ts";

/** The server's side of TLS. `ca` holds the authorities of clients' certificates. */
export interface TlsServerOptions extends Pick<
  TlsOptions,
  "cert" | "key" | "pfx" | "passphrase" | "ciphers" | "minVersion" | "maxVersion"
> {
  /** PEM. No other authority is trusted, and no well-known one. */
  readonly ca: string | undefined;
  /** "requested" takes a client without a certificate, and none with a bad one. */
  readonly clientAuth: "required" | "requested" | "none";
}

/** A certificate and its key, ready for `Connection.acceptTls`. */
export interface TlsServer {
  readonly subject: string;
  /** As OpenSSL prints them: `DNS:localhost`, `IP Address:127.0.0.1`. */
  readonly alternativeNames: readonly string[];
  /** Whether this server's certificate chains to `ca`; undefined if that cannot be determined. */
  trustsItself(): boolean | undefined;
  /** Wall time, in milliseconds. */
  readonly validFromMs: number;
  readonly validToMs: number;
}
