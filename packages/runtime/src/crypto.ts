import type { TlsServer, TlsServerOptions } from "./tls-server.ts";

/** Cryptographic operations for SASL authentication and TLS listeners. */
export interface Crypto {
  /** Returns the digest of the data. */
  hash(digest: DigestName, data: Uint8Array): Uint8Array;
  /** Returns the HMAC of the data. */
  hmac(digest: DigestName, key: Uint8Array, data: Uint8Array): Uint8Array;
  /** Derives a key of the digest's length with PBKDF2. Takes milliseconds, off the event loop. */
  pbkdf2(digest: DigestName, secret: SaltedSecret): Promise<Uint8Array>;
  /** Compares secrets in a time that depends only on their lengths. */
  isEqual(a: Uint8Array, b: Uint8Array): boolean;
  /** Loads a certificate and its private key. Throws if they are unusable. */
  tlsServer(options: TlsServerOptions): TlsServer;
}

/** The hash functions that SCRAM uses. */
export type DigestName = "sha256" | "sha512";

/** A password, with the salt and iteration count for PBKDF2. */
export interface SaltedSecret {
  readonly password: Uint8Array;
  readonly salt: Uint8Array;
  readonly iterations: number;
}
