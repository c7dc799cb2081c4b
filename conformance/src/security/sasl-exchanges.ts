import type { SaslHandshakeResponse } from "@naru/protocol/messages/sasl-handshake";
import type { RawSession } from "@naru/harness/security/raw-session";
import { PASSWORD } from "@naru/harness/security/secured-broker";

const USER = "viewer";
const greeting = { clientSoftwareName: "test", clientSoftwareVersion: "1" };

type LoginTalk = (talk: RawSession) => Promise<unknown>;

const saying =
  (mechanism: string, ...messages: string[]): LoginTalk =>
  async (talk) => {
    const answers = [await talk.handshake(mechanism)];
    for (const message of messages) answers.push(await talk.say(message));
    return answers;
  };

const scram =
  (...words: Parameters<RawSession["scram"]>): LoginTalk =>
  async (talk) =>
    (await talk.scram(...words)).outcome;

/**
 * SASL exchanges that each run on a new connection. PLAIN sessions expire, and SCRAM sessions do
 * not.
 */
export const saslExchanges: Readonly<Record<string, LoginTalk>> = {
  "no login": async () => "",
  "ApiVersions twice": async (talk) => [
    await talk.errorsOf("ApiVersions", greeting, 4),
    await talk.errorsOf("ApiVersions", greeting, 4),
  ],
  "no handshake": (talk) => talk.say(`\0${USER}\0${PASSWORD}`),
  "an unknown mechanism": async (talk) => {
    const { errorCode, mechanisms } = await talk.ask<SaslHandshakeResponse>("SaslHandshake", {
      mechanism: "plain",
    });
    return [errorCode, mechanisms.toSorted()];
  },
  "another request after the handshake": saying("PLAIN"),
  PLAIN: async (talk) => [
    await talk.handshake("PLAIN"),
    await talk.ask("SaslAuthenticate", { authBytes: Buffer.from(`\0${USER}\0${PASSWORD}`) }),
  ],
  "PLAIN, wrong password": saying("PLAIN", `\0${USER}\0guess`),
  "PLAIN, unknown user": saying("PLAIN", "\0mallory\0guess"),
  "PLAIN, no password": saying("PLAIN", `\0${USER}\0`),
  "PLAIN, no name": saying("PLAIN", "\0\0guess"),
  "PLAIN, two parts": saying("PLAIN", "a\0b"),
  "PLAIN, own authorization id": saying("PLAIN", `${USER}\0${USER}\0${PASSWORD}`),
  "PLAIN, another authorization id": saying("PLAIN", `root\0${USER}\0${PASSWORD}`),
  "PLAIN, a huge message": saying("PLAIN", "x".repeat(524_289)),
  SCRAM: scram(USER, PASSWORD),
  "SCRAM, wrong password": scram(USER, "guess"),
  "SCRAM, unknown user": scram("mallory", "guess"),
  // redpanda 11349
  "SCRAM, no name": scram("", PASSWORD),
  "SCRAM, an escaped name": scram("a=2Cb=3Dc", PASSWORD),
  "SCRAM, a name that is not escaped": scram("a=b", PASSWORD),
  // redpanda 28147
  "SCRAM, an extension": scram(USER, PASSWORD, { extensions: ",tokenauth=false" }),
  "SCRAM, a delegation token": scram(USER, PASSWORD, { extensions: ",tokenauth=true" }),
  "SCRAM, channel binding": scram(USER, PASSWORD, { header: "p=tls-unique,," }),
  "SCRAM, another authorization id": scram(USER, PASSWORD, { header: "n,a=root," }),
  "SCRAM, another nonce": scram(USER, PASSWORD, { nonceOf: (whole) => `x${whole}` }),
  // kcat 462
  "SCRAM, the nonce of old librdkafka": scram(USER, PASSWORD, {
    nonceOf: (whole) => `client${whole}`,
  }),
  "OAUTHBEARER, no token": saying("OAUTHBEARER", "n,,"),
  "OAUTHBEARER, a wrong token": saying(
    "OAUTHBEARER",
    "n,,\u0001auth=Bearer nonsense\u0001\u0001",
    "\u0001",
  ),
  "again, in a session without an end": async (talk) => [
    await scram(USER, PASSWORD)(talk),
    await saying("SCRAM-SHA-256", "x")(talk),
  ],
  again: async (talk) => [await talk.plain(USER, PASSWORD), await talk.plain(USER, PASSWORD)],
  "again, with a wrong password": async (talk) => [
    await talk.plain(USER, PASSWORD),
    await talk.plain(USER, "guess"),
  ],
  "again, as another user": async (talk) => [
    await talk.plain(USER, PASSWORD),
    await talk.plain("nobody", PASSWORD),
  ],
  "again, by another mechanism": async (talk) => [
    await talk.plain(USER, PASSWORD),
    await talk.handshake("SCRAM-SHA-256"),
  ],
};
