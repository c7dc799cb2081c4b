import assert from "node:assert/strict";
import { startBroker, startController } from "@naru/broker";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";
import { silentLogger } from "@naru/runtime";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { freePort } from "@naru/harness/ports";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { OpensslStores, STORE_PASSWORD } from "./openssl-stores.ts";
import type { Check, Suite } from "../runner/suite.ts";

type Settings = Record<string, string>;

/** Each server certificate chain, with the entries of `trustStores` that must accept it. */
const servers = [
  [
    ["server", "issuing-ca", "root-ca"],
    ["root-ca", "issuing-ca", "server", "namesake-ca root-ca"],
  ],
  [
    ["server", "issuing-ca"],
    ["root-ca", "issuing-ca", "server", "namesake-ca root-ca"],
  ],
  [["server"], ["issuing-ca", "server"]],
  // This chain's CAs are the ones in the client's key store.
  [["impostor", "team-ca"], ["clients-ca"]],
] as const;
const trustStores = [
  "root-ca",
  "issuing-ca",
  "server",
  "namesake-ca",
  "namesake-ca root-ca",
  "clients-ca",
  "",
];

/**
 * Compares Java's client and Naru's across key store formats, trust stores and certificate chains.
 */
export const clientTrust: Suite = {
  name: "client-trust",
  about: "Naru's client trusts the same brokers as Java's, for each store format and chain",
  targets: ["naru"],
  needs: [apacheKafka, command("keytool"), command("openssl")],
  limitMs: 600_000,
  checkLimitMs: 120_000,
  async run({ check, directory }) {
    const stores = new OpensslStores(directory);
    using clients = new Clients(stores);
    const keyStores = {
      PEM: stores.pemKeyStore("client", "team-ca", "clients-ca"),
      "PKCS#12 of openssl": stores.pkcs12KeyStore("openssl"),
      "PKCS#12 with 3DES": stores.pkcs12KeyStore("openssl with 3DES"),
      "PKCS#12 of keytool": stores.pkcs12KeyStore("keytool"),
    };
    for (const [chain, expected] of servers) {
      await using broker = await startTlsBroker(stores, chain);
      for (const [format, keyStore] of Object.entries(keyStores)) {
        await check(
          `Naru and Java trust the chain ${chain.join(", ")} with the same stores (key store: ${format})`,
          async () => {
            const accepted = { java: [] as string[], naru: [] as string[] };
            for (const names of trustStores) {
              const trustStore = stores.pemTrustStore(...names.split(" ").filter(Boolean));
              const settings = { ...broker.settings, ...keyStore, ...trustStore };
              if (await clients.javaConnects(settings)) accepted.java.push(names);
              if (await clients.naruConnects(settings)) accepted.naru.push(names);
            }
            assert.deepEqual(accepted, { java: expected, naru: expected });
          },
        );
      }
    }
    await checkJavaTrustStores(check, stores, clients);
    await checkNodes(check, stores);
  },
};

/** Connects with either client, using the same properties. Errors other than TLS failures throw. */
class Clients implements Disposable {
  readonly #stores: OpensslStores;
  readonly #tools = new KafkaTools();

  constructor(stores: OpensslStores) {
    this.#stores = stores;
  }

  async javaConnects(settings: Settings): Promise<boolean> {
    const file = this.#stores.write("client.properties", textOf(settings));
    const args = ["--bootstrap-server", settings["bootstrap.servers"]!, "--command-config", file];
    const { code, stdout, stderr } = await this.#tools.run("kafka-topics", [...args, "--list"]);
    if (code !== 0) assert.match(stdout + stderr, /SSL handshake failed/);
    return code === 0;
  }

  async naruConnects(settings: Settings): Promise<boolean> {
    const options = fromProperties(textOf(settings), { logger: silentLogger });
    await using kafka = new Kafka({ ...options, logger: silentLogger });
    try {
      await kafka.admin().listTopics();
      return true;
    } catch (error) {
      if ((error as { code?: string }).code !== "TLS_FAILED") throw error;
      return false;
    }
  }

  [Symbol.dispose](): void {
    this.#tools[Symbol.dispose]();
  }
}

function textOf(settings: Settings): string {
  return Object.entries(settings)
    .map((pair) => pair.join("="))
    .join("\n");
}

/** Starts a broker that trusts only the clients' root CA, so a client must send its whole chain. */
async function startTlsBroker(
  stores: OpensslStores,
  chain: readonly string[],
): Promise<AsyncDisposable & { settings: Settings }> {
  const address = `127.0.0.1:${await freePort()}`;
  const config = {
    listeners: `PLAINTEXT://127.0.0.1:${await freePort()},SSL://${address}`,
    "ssl.client.auth": "required",
    ...stores.pemKeyStore(...chain),
    ...stores.pemTrustStore("clients-ca"),
  };
  const broker = await startBroker({ memory: true, logger: silentLogger, config });
  return {
    settings: { "bootstrap.servers": address, "security.protocol": "SSL" },
    [Symbol.asyncDispose]: () => broker[Symbol.asyncDispose](),
  };
}

async function checkJavaTrustStores(
  check: Check,
  stores: OpensslStores,
  clients: Clients,
): Promise<void> {
  await using broker = await startTlsBroker(stores, ["server", "issuing-ca"]);
  for (const type of ["JKS", "PKCS12"]) {
    await check(`a ${type} trust store from keytool works in both clients`, async () => {
      const access = `-keystore trust.${type} -storepass ${STORE_PASSWORD}`;
      stores.run(`keytool -importcert -noprompt -file issuing-ca.crt -storetype ${type} ${access}`);
      const common = { ...broker.settings, ...stores.pemKeyStore("client", "team-ca") };
      const original = {
        ...common,
        "ssl.truststore.type": type,
        "ssl.truststore.location": stores.pathOf(`trust.${type}`),
        "ssl.truststore.password": STORE_PASSWORD,
      };
      assert.ok(await clients.javaConnects(original));
      assert.ok(await clients.naruConnects(original));
    });
  }
}

async function checkNodes(check: Check, stores: OpensslStores): Promise<void> {
  const common = {
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
  };
  await using controller = await startController({
    logger: silentLogger,
    config: {
      ...common,
      ...stores.pemKeyStore("impostor", "team-ca"),
      "process.roles": "controller",
      "node.id": 100,
      listeners: "CONTROLLER://127.0.0.1:0",
    },
  });
  const join = async (trusted: string): Promise<void> => {
    await using _broker = await startBroker({
      logger: silentLogger,
      config: {
        ...common,
        ...stores.pkcs12KeyStore("keytool"),
        ...stores.pemTrustStore(trusted),
        "process.roles": "broker",
        "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
        "initial.broker.registration.timeout.ms": 10_000,
      },
    });
  };
  await check("a broker rejects a controller whose CA is only in its key store", () =>
    assert.rejects(join("root-ca"), /untrusted certificate authority/),
  );
  await check("a broker accepts a controller that is signed by an intermediate CA", () =>
    join("team-ca"),
  );
}
