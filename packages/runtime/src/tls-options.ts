/**
 * TLS options for a connection. Names and meanings follow Node's `tls.connect`. Certificates and
 * keys are PEM, as text or bytes.
 */
export interface TlsOptions {
  /** Trusted CAs, which replace the defaults. Each certificate is a trust anchor, root or not. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** The local certificate chain, which is presented to servers that request one. */
  readonly cert?: Pem | undefined;
  readonly key?: Pem | undefined;
  /** A PKCS#12 store to use instead of `cert` and `key`. Its CAs are not trusted. */
  readonly pfx?: Uint8Array | undefined;
  /** The password of `key` or `pfx`. */
  readonly passphrase?: string | undefined;
  /** The name to expect in the server's certificate. Default: the host of the connection. */
  readonly servername?: string | undefined;
  /** If false, any certificate is accepted, which allows man-in-the-middle attacks. */
  readonly rejectUnauthorized?: boolean | undefined;
  /** If false, host name verification is skipped. The certificate must still be trusted. */
  readonly checksServerName?: boolean | undefined;
  readonly ciphers?: string | undefined;
  readonly minVersion?: TlsVersion | undefined;
  readonly maxVersion?: TlsVersion | undefined;
}

type Pem = string | Uint8Array;
type TlsVersion = "TLSv1.2" | "TLSv1.3";
