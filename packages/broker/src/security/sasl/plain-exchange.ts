import type { Crypto } from "@naru/runtime";
import {
  authorizationIdFailure,
  utf8,
  type SaslExchange,
  type SaslFailure,
} from "./sasl-exchange.ts";

/** Handles PLAIN (RFC 4616), whose message is `authorization id NUL user NUL password`. */
export function plainExchange(
  passwords: ReadonlyMap<string, string>,
  crypto: Crypto,
): SaslExchange {
  // Compare digests, so that timing does not reveal a password's length.
  const digestOf = (password: string): Uint8Array => crypto.hash("sha256", utf8(password));
  const digests = new Map(Array.from(passwords, ([user, password]) => [user, digestOf(password)]));
  const unknownUserDigest = digestOf("");

  return (message) => {
    const tokens = message.split("\0", 4);
    if (tokens.length !== 3)
      return malformedFailure(
        `Invalid SASL/PLAIN response: expected 3 tokens, got ${tokens.length}`,
      );

    const [authorizationId, user, password] = tokens as [string, string, string];
    if (user === "") return malformedFailure("Authentication failed: username not specified");
    if (password === "") return malformedFailure("Authentication failed: password not specified");

    if (!crypto.isEqual(digestOf(password), digests.get(user) ?? unknownUserDigest)) {
      const reason = digests.has(user) ? "wrong password" : "unknown user";
      return {
        kind: "failure",
        message: "Authentication failed: Invalid username or password",
        reason,
        user,
      };
    }
    if (authorizationId !== "" && authorizationId !== user) return authorizationIdFailure(user);
    return { kind: "success", reply: "", identity: { user } };
  };
}

function malformedFailure(message: string): SaslFailure {
  return { kind: "failure", message, reason: "a malformed message" };
}
