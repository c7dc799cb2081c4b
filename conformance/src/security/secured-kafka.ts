import * as fs from "node:fs";
import * as path from "node:path";
import { oldestFormat, startKafka } from "@naru/harness/apache-kafka/server";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { freePort } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";

/** A user that exists for every password mechanism. */
export const alice = { username: "alice", password: "wonderland" };

/** SASL session lifetime, short enough that a suite spans several sessions. */
export const SESSION_MS = 2_500;

/** An Apache Kafka broker with listeners that require authentication. */
export interface SecuredKafka extends AsyncDisposable {
  readonly broker: RunningBroker;
  /** Port of the SASL_SSL listener, which enables all mechanisms. */
  readonly saslSslPort: number;
  /** Port of the SSL listener, which requires a client certificate. */
  readonly sslPort: number;
  /** The broker's self-signed certificate. */
  readonly ca: string;
  /** The broker's certificate and key, which are also accepted as a client identity. */
  readonly identity: { readonly pfx: Uint8Array; readonly passphrase: string };
}

const STORE_PASSWORD = "secret1";
const KEYTOOL_LIMIT_MS = 20_000;
const security = "org.apache.kafka.common.security";

/** Starts the broker with a certificate for localhost and 127.0.0.1. */
export async function startSecuredKafka(directory: string): Promise<SecuredKafka> {
  const store = path.join(directory, "broker.p12");
  const ca = await makeCertificate(store);
  const [port, controllerPort, saslSslPort, sslPort] = [
    await freePort(),
    await freePort(),
    await freePort(),
    await freePort(),
  ];
  const baseListeners = [`PLAINTEXT://127.0.0.1:${port}`, `SASL_SSL://127.0.0.1:${saslSslPort}`];
  const listeners = [...baseListeners, `SSL://127.0.0.1:${sslPort}`];
  const sasl = "listener.name.sasl_ssl";
  const plain = `${security}.plain.PlainLoginModule required user_${alice.username}="${alice.password}";`;
  const bearerModule = `${security}.oauthbearer.OAuthBearerLoginModule`;
  const bearer = `${bearerModule} required unsecuredLoginStringClaim_sub="broker";`;
  const scram = `${security}.scram.ScramLoginModule required;`;
  const storeSettings = (name: string): Record<string, string> => ({
    [`ssl.${name}.type`]: "PKCS12",
    [`ssl.${name}.location`]: store,
    [`ssl.${name}.password`]: STORE_PASSWORD,
  });
  const broker = await startKafka({
    port,
    format: [
      ...oldestFormat,
      ...["SCRAM-SHA-256", "SCRAM-SHA-512"].flatMap((mechanism) => [
        "--add-scram",
        `${mechanism}=[name=${alice.username},password=${alice.password}]`,
      ]),
    ],
    settings: {
      listeners: [...listeners, `CONTROLLER://127.0.0.1:${controllerPort}`].join(","),
      "advertised.listeners": listeners.join(","),
      "listener.security.protocol.map":
        "PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL,CONTROLLER:PLAINTEXT",
      "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
      ...storeSettings("keystore"),
      ...storeSettings("truststore"),
      "listener.name.ssl.ssl.client.auth": "required",
      "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
      [`${sasl}.connections.max.reauth.ms`]: `${SESSION_MS}`,
      [`${sasl}.plain.sasl.jaas.config`]: plain,
      [`${sasl}.scram-sha-256.sasl.jaas.config`]: scram,
      [`${sasl}.scram-sha-512.sasl.jaas.config`]: scram,
      [`${sasl}.oauthbearer.sasl.jaas.config`]: bearer,
    },
  });
  return {
    broker,
    saslSslPort,
    sslPort,
    ca,
    identity: { pfx: fs.readFileSync(store), passphrase: STORE_PASSWORD },
    [Symbol.asyncDispose]: () => broker[Symbol.asyncDispose](),
  };
}

/** Generates a key and a self-signed certificate, and returns the certificate as PEM. */
async function makeCertificate(store: string): Promise<string> {
  const access = ["-storetype", "PKCS12", "-keystore", store, "-storepass", STORE_PASSWORD];
  const subject = ["-dname", "CN=localhost", "-ext", "san=dns:localhost,ip:127.0.0.1"];
  const key = ["-alias", "broker", "-keyalg", "EC", "-groupname", "secp256r1", "-ext", "bc:c"];
  const limits = { limitMs: KEYTOOL_LIMIT_MS };
  await output("keytool", ["-genkeypair", ...key, ...subject, ...access], limits);
  return output("keytool", ["-list", "-rfc", ...access], limits);
}
