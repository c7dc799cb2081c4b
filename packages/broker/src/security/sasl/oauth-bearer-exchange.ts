import {
  authorizationIdFailure,
  type Identity,
  type SaslExchange,
  type SaslStep,
} from "./sasl-exchange.ts";

/** Resolves to the identity in a valid token, or to the reason why the token is invalid. */
export type VerifyToken = (token: string) => Promise<Identity | string>;

const INVALID_TOKEN = '{"status":"invalid_token"}';

/** Handles OAUTHBEARER (RFC 7628): `n,[a=USER], ^A auth=Bearer TOKEN ^A ^A`. Ignores extensions. */
export function oauthBearerExchange(verify: VerifyToken): SaslExchange {
  return (message) => {
    const [header = "", ...pairs] = message.split("\u0001", 100);
    const headerMatch = /^n,(?:a=([^,]*))?,$/.exec(header);
    const auth = pairs.find((pair) => pair.startsWith("auth=")) ?? "";
    const token = /^auth=bearer +([\w~+/.-]+=*)$/i.exec(auth)?.[1];
    if (headerMatch === null || token === undefined)
      return { kind: "failure", reason: "a malformed message" };
    return verify(token).then((result) => stepOf(result, headerMatch[1] ?? ""));
  };
}

function stepOf(result: Identity | string, authorizationId: string): SaslStep {
  if (typeof result === "string") {
    // RFC 7628 sends this as a challenge before failing, but some clients mistake that for success.
    return { kind: "failure", message: INVALID_TOKEN, reason: result };
  }
  const isOtherIdentity = authorizationId !== "" && authorizationId !== result.user;
  return isOtherIdentity
    ? authorizationIdFailure(result.user)
    : { kind: "success", reply: "", identity: result };
}
