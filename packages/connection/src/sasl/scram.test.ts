import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { bytesOf, textOf } from "./exchange.ts";
import { scramLogin } from "./scram.ts";

const { crypto } = simulatedRuntime({ seed: 1 });
// The example of RFC 7677, section 3.
const nonce = "rOprNGfwEbeRWgbNEkqO";
const serverNonce = `${nonce}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0`;
const challenge = `r=${serverNonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`;
const signature = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";
const user = { mechanism: "SCRAM-SHA-256", username: "user", password: "pencil" } as const;

const random = { bytes: () => new Uint8Array(Buffer.from(nonce, "base64")) };

/** Returns the messages that the client sends, given these server responses. */
async function talk(responses: readonly string[], login = user): Promise<string[]> {
  const sent: string[] = [];
  await scramLogin(login, { crypto, random }, async (message) => {
    sent.push(textOf(message));
    return bytesOf(responses[sent.length - 1] ?? "");
  });
  return sent;
}

describe("SCRAM authentication", () => {
  test("sends the messages of the example in RFC 7677", async () => {
    assert.deepEqual(await talk([challenge, signature]), [
      `n,,n=user,r=${nonce}`,
      `c=biws,r=${serverNonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`,
    ]);
  });

  test("escapes commas and equals signs in the username", async () => {
    const sent: string[] = [];
    const login = { ...user, username: "a=b,c" };
    const ended = scramLogin(login, { crypto, random }, async (message) => {
      sent.push(textOf(message));
      throw new Error("enough");
    });
    await assert.rejects(ended, /enough/);
    assert.match(sent[0] ?? "", /^n,,n=a=3Db=2Cc,r=/);
  });

  test("fails if the server's signature, iteration count or nonce is invalid", async () => {
    const cases: [string[], RegExp][] = [
      [[challenge, "v=AAAA"], /did not prove that it knows the password/],
      [[challenge.replace("4096", "4095")], /requested 4095 iterations, expected 4096 to/],
      [[challenge.replace("4096", "99999999")], /requested 99999999 iterations/],
      [[challenge.replace(nonce, "another")], /nonce does not start with the client's nonce/],
      [[`r=${nonce},s=QQ==,i=4096`], /nonce does not start with the client's nonce/],
      [["hello"], /found the message 'hello', expected nonce, salt and iterations/],
    ];
    for (const [responses, message] of cases) {
      await assert.rejects(talk(responses), { code: "SASL_AUTHENTICATION_FAILED", message });
    }
  });
});
