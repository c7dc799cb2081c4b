import type { TlsServer, TlsServerOptions } from "./tls-server.ts";

/** The cryptography of logins and of TLS listeners. */
export interface Crypto {
  hash(digest: DigestName, data: Uint8Array): Uint8Array;
  hmac(digest: DigestName, key: Uint8Array, data: Uint8Array): Uint8Array;
  /** PBKDF2 with an HMAC of this digest, as long as it; takes milliseconds, off the event loop. */
  pbkdf2(digest: DigestName, secret: SaltedSecret): Promise<Uint8Array>;
  /** Compares secrets in a time that depends only on their lengths. */
  isEqual(a: Uint8Array, b: Uint8Array): boolean;
  /** Reads a certificate and its key; throws when they cannot serve. */
  tlsServer(options: TlsServerOptions): TlsServer;
}

export type DigestName = "sha256" | "sha512";

/** A password, with the salt and the iterations of its digest. */
export interface SaltedSecret {
  readonly password: Uint8Array;
  readonly salt: Uint8Array;
  readonly iterations: number;
}
