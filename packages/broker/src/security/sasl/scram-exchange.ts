/**
 * The server side of SCRAM (RFC 5802), without channel binding.
 *
 *   client  n,[a=USER],n=USER,r=NONCE
 *   server  r=NONCE+MORE,s=SALT,i=ITERATIONS
 *   client  c=biws,r=NONCE+MORE,p=PROOF
 *   server  v=SIGNATURE
 *
 * An unknown user gets a decoy credential and fails at the same step as a wrong password.
 */
import type { Crypto, Random } from "@naru/runtime";
import {
  scramDigests,
  type ScramCredentialsImage,
} from "../../metadata/scram-credentials-image.ts";
import { decoyCredential, type ScramKeys } from "./decoy-credential.ts";
import {
  authorizationIdFailure,
  utf8,
  type SaslExchange,
  type SaslFailure,
  type SaslStep,
} from "./sasl-exchange.ts";

export interface ScramServer {
  /** 1 for SHA-256, 2 for SHA-512. */
  readonly mechanism: number;
  readonly crypto: Crypto;
  readonly random: Pick<Random, "bytes">;
  readonly credentials: () => ScramCredentialsImage;
  /** A secret of this node, from which the decoy credentials of unknown users are derived. */
  readonly decoyKey: () => Uint8Array;
}

/** The state after the client-first and server-first messages. */
interface ExchangeState {
  readonly user: string;
  readonly header: string;
  readonly nonces: readonly string[];
  readonly credential: ScramKeys;
  /** The start of the AuthMessage that both sides sign. */
  readonly authMessage: string;
}

const CLIENT_FIRST = /^(n,(?:a=([^,]+))?,)(n=([^,]+),r=([\x21-\x2b\x2d-\x7e]+)(?:,.*)?)$/s;
const CLIENT_FINAL = /^(c=([^,]+),r=([^,]+)(?:,.*)?),p=([^,]+)$/s;
/** Limits memory use, because the client-first message is retained until the final one arrives. */
const MESSAGE_LENGTH_MAX = 4_096;
const NONCE_BYTES = 24;
const malformedFailure: SaslFailure = { kind: "failure", reason: "a malformed message" };

/** Returns a SCRAM exchange that expects the client-first message. */
export function scramExchange(server: ScramServer): SaslExchange {
  return (message) => {
    const clientFirst = message.length > MESSAGE_LENGTH_MAX ? null : CLIENT_FIRST.exec(message);
    if (clientFirst === null) return malformedFailure;

    const [, header = "", authorizationId, clientFirstBare, name = "", clientNonce] = clientFirst;
    if (/=(?!2C|3D)/.test(name)) return malformedFailure;
    const user = name.replaceAll("=2C", ",").replaceAll("=3D", "=");
    if ((authorizationId ?? name) !== name) return authorizationIdFailure(user);
    if (message.includes(",tokenauth=true"))
      return { kind: "failure", reason: "delegation tokens are not supported", user };

    // Computed for known users too, so that timing does not reveal whether a user exists.
    const decoy = decoyCredential(server, user);
    const credential = server.credentials().get(user, server.mechanism) ?? decoy;

    const nonce =
      clientNonce + Buffer.from(server.random.bytes(new Uint8Array(NONCE_BYTES))).toString("hex");
    const reply = `r=${nonce},s=${base64(credential.salt)},i=${credential.iterations}`;

    // librdkafka before 2.6.1 prepends its own nonce again. Both forms contain the server's nonce.
    const nonces = [nonce, clientNonce + nonce];
    const exchange = {
      user,
      header,
      nonces,
      credential,
      authMessage: `${clientFirstBare},${reply}`,
    };
    return {
      kind: "challenge",
      reply,
      next: (clientFinal) => finish(server, exchange, clientFinal),
    };
  };
}

function finish(server: ScramServer, exchange: ExchangeState, message: string): SaslStep {
  const { crypto, mechanism } = server;
  const { user, credential } = exchange;
  const failure = (reason: string): SaslFailure => ({ kind: "failure", reason, user });

  const clientFinal = message.length > MESSAGE_LENGTH_MAX ? null : CLIENT_FINAL.exec(message);
  if (clientFinal === null) return malformedFailure;
  const [, withoutProof, binding, nonce = "", proof = ""] = clientFinal;
  if (!exchange.nonces.includes(nonce)) return failure("the nonce of another login");
  if (binding !== base64(utf8(exchange.header))) return malformedFailure;

  const digest = scramDigests.get(mechanism)!;
  const authMessage = utf8(`${exchange.authMessage},${withoutProof}`);
  const signature = crypto.hmac(digest, credential.storedKey, authMessage);
  const clientKey = Buffer.from(proof, "base64").map((byte, at) => byte ^ (signature[at] ?? 0));
  // Look the credential up again, because the password may have changed since the first message.
  const { storedKey } = server.credentials().get(user, mechanism) ?? credential;
  const isProven = crypto.isEqual(crypto.hash(digest, clientKey), storedKey);

  const isRevoked = (): boolean => !server.credentials().has(user, mechanism);
  if (isRevoked()) return failure("unknown user");
  if (!isProven) return failure("wrong password");

  const reply = `v=${base64(crypto.hmac(digest, credential.serverKey, authMessage))}`;
  return { kind: "success", reply, identity: { user, isRevoked } };
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64");
}
