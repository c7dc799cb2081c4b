/**
 * SCRAM (RFC 5802, RFC 7677) without channel binding. Both sides prove that they know the password
 * without sending it.
 *
 *   client  n,,n=user,r=NONCE
 *   server  r=NONCE+MORE,s=SALT,i=ITERATIONS
 *   client  c=biws,r=NONCE+MORE,p=PROOF
 *   server  v=SIGNATURE                         or e=ERROR
 *
 * Without TLS, an eavesdropper can brute-force a weak password from these messages.
 */
import type { Crypto, DigestName, Random } from "@naru/runtime";
import { bytesOf, loginError, textOf, type Exchange } from "./exchange.ts";
import type { PasswordLogin } from "./sasl-options.ts";

/** Kafka's minimum. Fewer iterations make a password easy to guess from the messages. */
const ITERATIONS_MIN = 4_096;
/** Limits the hashing that a server can demand to about a second. Kafka's maximum is 16,384. */
const ITERATIONS_MAX = 1_000_000;
const NONCE_BYTES = 24;
/** "n,,": no channel binding. */
const GS2_HEADER = "n,,";

/** Runs the client's side of a SCRAM exchange (RFC 5802), and verifies the server's signature. */
export async function scramLogin(
  { mechanism, username, password }: PasswordLogin,
  { crypto, random }: { readonly crypto: Crypto; readonly random: Pick<Random, "bytes"> },
  exchange: Exchange,
): Promise<void> {
  const digest: DigestName = mechanism === "SCRAM-SHA-256" ? "sha256" : "sha512";
  const nonce = toBase64(random.bytes(new Uint8Array(NONCE_BYTES)));
  const name = username.replaceAll("=", "=3D").replaceAll(",", "=2C");
  const clientFirst = `n=${name},r=${nonce}`;
  const serverFirst = textOf(await exchange(bytesOf(GS2_HEADER + clientFirst)));
  const challenge = readChallenge(serverFirst, nonce);

  const saltedPassword = await crypto.pbkdf2(digest, {
    password: bytesOf(password),
    ...challenge,
  });
  const withoutProof = `c=${toBase64(bytesOf(GS2_HEADER))},r=${challenge.nonce}`;
  const authMessage = bytesOf(`${clientFirst},${serverFirst},${withoutProof}`);
  const proof = proofOf(crypto, { digest, saltedPassword, authMessage });
  const serverFinal = textOf(await exchange(bytesOf(`${withoutProof},p=${toBase64(proof)}`)));

  const serverKey = crypto.hmac(digest, saltedPassword, bytesOf("Server Key"));
  const signature = toBase64(crypto.hmac(digest, serverKey, authMessage));
  if (serverFinal !== `v=${signature}`) {
    throw loginError(
      `${mechanism}: the server did not prove that it knows the password. It is not the ` +
        "expected broker, or it has different credentials.",
    );
  }
}

interface Challenge {
  readonly nonce: string;
  readonly salt: Uint8Array;
  readonly iterations: number;
}

function readChallenge(message: string, clientNonce: string): Challenge {
  const [matched, nonce = "", salt = "", count] =
    /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(message) ?? [];
  if (matched === undefined) {
    throw loginError(`SCRAM: found the message '${message}', expected nonce, salt and iterations.`);
  }
  if (!nonce.startsWith(clientNonce) || nonce === clientNonce) {
    throw loginError(
      "SCRAM: the server's nonce does not start with the client's nonce. The response may " +
        "be a replay.",
    );
  }

  const iterations = Number(count);
  if (iterations < ITERATIONS_MIN || iterations > ITERATIONS_MAX) {
    throw loginError(
      `SCRAM: the server requested ${count} iterations, expected ${ITERATIONS_MIN} to ` +
        `${ITERATIONS_MAX}.`,
    );
  }

  return { nonce, salt: Uint8Array.from(atob(salt), (char) => char.charCodeAt(0)), iterations };
}

function proofOf(
  crypto: Crypto,
  {
    digest,
    saltedPassword,
    authMessage,
  }: { digest: DigestName; saltedPassword: Uint8Array; authMessage: Uint8Array },
): Uint8Array {
  const clientKey = crypto.hmac(digest, saltedPassword, bytesOf("Client Key"));
  const signature = crypto.hmac(digest, crypto.hash(digest, clientKey), authMessage);
  return clientKey.map((byte, index) => byte ^ (signature[index] ?? 0));
}

function toBase64(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes));
}
