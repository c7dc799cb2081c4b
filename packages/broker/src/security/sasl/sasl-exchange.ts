import { TextEncoder } from "@naru/runtime";

/** The identity of an authenticated client. */
export interface Identity {
  readonly user: string;
  /** The wall-clock time at which its token expires, in milliseconds. */
  readonly expiresAtMs?: number;
  /** Returns whether the credential that it authenticated with has since been deleted. */
  readonly isRevoked?: () => boolean;
}

/** A failed authentication. Neither `message` nor `reason` contains a secret. */
export interface SaslFailure {
  readonly kind: "failure";
  /** The message for the client. Undefined selects Kafka's message for invalid credentials. */
  readonly message?: string;
  /** The reason, for the broker's log. */
  readonly reason: string;
  /** The user name that the client claimed. */
  readonly user?: string;
}

export type SaslStep =
  | { readonly kind: "challenge"; readonly reply: string; readonly next: SaslExchange }
  | { readonly kind: "success"; readonly reply: string; readonly identity: Identity }
  | SaslFailure;

/** One server-side step of a SASL mechanism, which processes one client message. */
export type SaslExchange = (message: string) => SaslStep | Promise<SaslStep>;

/** Returns the failure for a client that requests another authorization id (CVE-2017-12610). */
export function authorizationIdFailure(user: string): SaslFailure {
  const message =
    "Authentication failed: Client requested an authorization id that is different from username";
  return { kind: "failure", message, reason: "another authorization id", user };
}

export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}
