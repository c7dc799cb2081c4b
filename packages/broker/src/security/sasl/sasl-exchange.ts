import { TextEncoder } from "@naru/runtime";

/** Whom a login has proven the client to be. */
export interface Identity {
  readonly user: string;
  /** The wall time at which its token expires, in milliseconds. */
  readonly expiresAtMs?: number;
  /** Whether the credential that it has logged in by was deleted since. */
  readonly isRevoked?: () => boolean;
}

/** A refused login. Neither text holds a secret. */
export interface SaslFailure {
  readonly kind: "failure";
  /** For the client; undefined for Kafka's sentence on invalid credentials. */
  readonly message?: string;
  /** For the operator. */
  readonly reason: string;
  /** Whom the client said it is. */
  readonly user?: string;
}

export type SaslStep =
  | { readonly kind: "challenge"; readonly reply: string; readonly next: SaslExchange }
  | { readonly kind: "success"; readonly reply: string; readonly identity: Identity }
  | SaslFailure;

/** The server's side of a SASL mechanism: takes one message of the client. */
export type SaslExchange = (message: string) => SaslStep | Promise<SaslStep>;

/** The failure of a client that asks to act as somebody else (CVE-2017-12610). */
export function otherAuthorizationId(user: string): SaslFailure {
  const message =
    "Authentication failed: Client requested an authorization id that is different from username";
  return { kind: "failure", message, reason: "another authorization id", user };
}

export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}
