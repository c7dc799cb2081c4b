/**
 * How a connection is encrypted. The names and their meaning are those of Node's `tls.connect`;
 * certificates and keys are PEM, as text or bytes.
 */
export interface TlsOptions {
  /** Replaces the well-known authorities. Any certificate here is a trust anchor, root or not. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** This side's certificate, and those that lead to its authority, for servers that ask. */
  readonly cert?: Pem | undefined;
  readonly key?: Pem | undefined;
  /** Certificate and key in one PKCS#12 file, instead of `cert` and `key`. It adds no trust. */
  readonly pfx?: Uint8Array | undefined;
  /** Opens `key` or `pfx`. */
  readonly passphrase?: string | undefined;
  /** The name that the server's certificate must have, when it is not the host connected to. */
  readonly servername?: string | undefined;
  /** false accepts any certificate. An attacker on the way can then read and change everything. */
  readonly rejectUnauthorized?: boolean | undefined;
  /** false takes a certificate of a trusted authority whatever name it is for. */
  readonly checksServerName?: boolean | undefined;
  readonly ciphers?: string | undefined;
  readonly minVersion?: TlsVersion | undefined;
  readonly maxVersion?: TlsVersion | undefined;
}

type Pem = string | Uint8Array;
type TlsVersion = "TLSv1.2" | "TLSv1.3";
