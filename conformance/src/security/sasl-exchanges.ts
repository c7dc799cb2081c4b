import type { SaslHandshakeResponse } from "@naru/protocol/messages/sasl-handshake";
import type { RawSession } from "@naru/harness/security/raw-session";
import { PASSWORD } from "@naru/harness/security/secured-broker";

const USER = "viewer";
const apiVersionsRequest = { clientSoftwareName: "test", clientSoftwareVersion: "1" };

type SaslExchange = (session: RawSession) => Promise<unknown>;

const exchangeOf =
  (mechanism: string, ...messages: string[]): SaslExchange =>
  async (session) => {
    const responses = [await session.handshake(mechanism)];
    for (const message of messages) responses.push(await session.sendSasl(message));
    return responses;
  };

const scram =
  (...args: Parameters<RawSession["scram"]>): SaslExchange =>
  async (session) =>
    (await session.scram(...args)).outcome;

/**
 * SASL exchanges that each run on a new connection. PLAIN sessions expire, and SCRAM sessions do
 * not.
 */
export const saslExchanges: Readonly<Record<string, SaslExchange>> = {
  "no login": async () => "",
  "ApiVersions twice": async (session) => [
    await session.errorsOf("ApiVersions", apiVersionsRequest, 4),
    await session.errorsOf("ApiVersions", apiVersionsRequest, 4),
  ],
  "no handshake": (session) => session.sendSasl(`\0${USER}\0${PASSWORD}`),
  "an unknown mechanism": async (session) => {
    const { errorCode, mechanisms } = await session.send<SaslHandshakeResponse>("SaslHandshake", {
      mechanism: "plain",
    });
    return [errorCode, mechanisms.toSorted()];
  },
  "another request after the handshake": exchangeOf("PLAIN"),
  PLAIN: async (session) => [
    await session.handshake("PLAIN"),
    await session.send("SaslAuthenticate", { authBytes: Buffer.from(`\0${USER}\0${PASSWORD}`) }),
  ],
  "PLAIN, wrong password": exchangeOf("PLAIN", `\0${USER}\0guess`),
  "PLAIN, unknown user": exchangeOf("PLAIN", "\0mallory\0guess"),
  "PLAIN, no password": exchangeOf("PLAIN", `\0${USER}\0`),
  "PLAIN, no name": exchangeOf("PLAIN", "\0\0guess"),
  "PLAIN, two parts": exchangeOf("PLAIN", "a\0b"),
  "PLAIN, own authorization id": exchangeOf("PLAIN", `${USER}\0${USER}\0${PASSWORD}`),
  "PLAIN, another authorization id": exchangeOf("PLAIN", `root\0${USER}\0${PASSWORD}`),
  "PLAIN, a huge message": exchangeOf("PLAIN", "x".repeat(524_289)),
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
  "SCRAM, another nonce": scram(USER, PASSWORD, { nonceOf: (fullNonce) => `x${fullNonce}` }),
  // kcat 462
  "SCRAM, the nonce of old librdkafka": scram(USER, PASSWORD, {
    nonceOf: (fullNonce) => `client${fullNonce}`,
  }),
  "OAUTHBEARER, no token": exchangeOf("OAUTHBEARER", "n,,"),
  "OAUTHBEARER, a wrong token": exchangeOf(
    "OAUTHBEARER",
    "n,,\u0001auth=Bearer nonsense\u0001\u0001",
    "\u0001",
  ),
  "again, in a session without an end": async (session) => [
    await scram(USER, PASSWORD)(session),
    await exchangeOf("SCRAM-SHA-256", "x")(session),
  ],
  again: async (session) => [
    await session.plain(USER, PASSWORD),
    await session.plain(USER, PASSWORD),
  ],
  "again, with a wrong password": async (session) => [
    await session.plain(USER, PASSWORD),
    await session.plain(USER, "guess"),
  ],
  "again, as another user": async (session) => [
    await session.plain(USER, PASSWORD),
    await session.plain("nobody", PASSWORD),
  ],
  "again, by another mechanism": async (session) => [
    await session.plain(USER, PASSWORD),
    await session.handshake("SCRAM-SHA-256"),
  ],
};
