import assert from "node:assert/strict";
import { suite, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import type { ConfigEntry } from "@naru/config";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { configEntries } from "../config-entries.ts";
import type { StartOptions } from "../start-options.ts";
import type { Environment } from "./image-context.ts";

const PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
const SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

interface Result {
  readonly entries: ConfigEntry[];
  readonly values: Record<string, string>;
  readonly warnings: string;
}

async function read(environment: Environment, files: Record<string, string> = {}): Promise<Result> {
  const warnings: string[] = [];
  const readText = async (path: string): Promise<string> => {
    if (Object.hasOwn(files, path)) return files[path]!;
    throw Object.assign(new Error("no such file"), { code: "ENOENT" });
  };
  const options: Partial<StartOptions> = { configFromEnv: true, set: [] };
  const warn = (text: string): void => void warnings.push(text);
  const entries = await configEntries(options as StartOptions, readText, { environment, warn });
  const values = Object.fromEntries(entries.map(({ key, value }) => [key, value]));
  return { entries, values, warnings: warnings.join("\n") };
}

function loginOf({ values }: Result, listenerAndMechanism: string): string | undefined {
  return values[`listener.name.${listenerAndMechanism}.sasl.jaas.config`];
}

const listeners = {
  KAFKA_LISTENERS: "OUT://localhost:9092,IN://localhost:9094,CTL://localhost:9093",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "OUT:SASL_PLAINTEXT,IN:SASL_PLAINTEXT,CTL:SASL_PLAINTEXT",
  KAFKA_INTER_BROKER_LISTENER_NAME: "IN",
  KAFKA_CONTROLLER_LISTENER_NAMES: "CTL",
  KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: "PLAIN",
  KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL: "PLAIN",
};

suite("a JAAS file", () => {
  const environment = {
    ...listeners,
    KAFKA_SASL_ENABLED_MECHANISMS: "PLAIN,SCRAM-SHA-512",
    KAFKA_OPTS: "-Xmx1g -Djava.security.auth.login.config=/jaas -Dpw=from-property",
  };

  test("supplies each mechanism's login module, and a listener's section overrides KafkaServer", async () => {
    const result = await read(environment, {
      "/jaas": `KafkaServer { ${SCRAM} username=s; ${PLAIN} user_a="1";
        ${PLAIN} user_a="2" user_b="\${pw}"; };
        out.KafkaServer { ${PLAIN} user_c="3"; a.Ldap required; }; Client { a.Digest required; };`,
    });
    for (const name of ["in", "ctl"])
      assert.equal(loginOf(result, `${name}.plain`), `${PLAIN} user_a="1" user_b="from-property";`);
    assert.equal(loginOf(result, "in.scram-sha-512"), `${SCRAM} username="s";`);
    assert.equal(loginOf(result, "out.plain"), `${PLAIN} user_c="3";`);
    assert.match(result.warnings, /a\.Ldap in out\.KafkaServer[^]*SCRAM-SHA-512 on listener OUT/);
    assert.doesNotMatch(result.warnings, /Digest/);
  });

  test("does not override a listener's sasl.jaas.config, and causes only a warning if it is missing", async () => {
    const own = { ...environment, KAFKA_LISTENER_NAME_OUT_SASL_JAAS_CONFIG: `${PLAIN};` };
    const files = { "/jaas": `KafkaServer { ${PLAIN} user_a="1"; };` };
    assert.equal(loginOf(await read(own, files), "out.plain"), undefined);
    assert.match((await read(own)).warnings, /KAFKA_OPTS is not applied, because \/jaas does not/);
  });

  test("fails startup if it has a syntax error or refers to an unknown system property", async () => {
    await assert.rejects(read(environment, { "/jaas": "KafkaServer {" }), /\/jaas.*line 1/);
    const files = { "/jaas": `KafkaServer { ${PLAIN} user_a="\${unset}"; };` };
    await assert.rejects(read(environment, files), /user_a refers to a system property/);
  });

  test("is found at Bitnami's path without KAFKA_OPTS", async () => {
    const files = {
      "/bitnami/kafka/config/kafka_jaas.conf": `KafkaServer { ${PLAIN} user_a=b; };`,
    };
    const result = await read({ ...listeners, KAFKA_CFG_SASL_ENABLED_MECHANISMS: "PLAIN" }, files);
    assert.equal(loginOf(result, "out.plain"), `${PLAIN} user_a="b";`);
  });
});

suite("Bitnami's users", () => {
  const users = {
    ...listeners,
    KAFKA_CLIENT_USERS: "ann; bo",
    KAFKA_CLIENT_PASSWORDS: 'a"1,b2',
    KAFKA_INTER_BROKER_USER: "node",
    KAFKA_INTER_BROKER_PASSWORD_FILE: "/node",
    KAFKA_CONTROLLER_USER: "ctl",
    KAFKA_CONTROLLER_PASSWORD: "c4",
  };
  const files = { "/node": "n3\n" };

  test("are accepted only by the listeners of their role", async () => {
    const result = await read(users, files);
    const clients = String.raw`user_ann="a\"1" user_bo="b2"`;
    assert.deepEqual(
      ["out.plain", "in.plain", "ctl.plain", "ctl.scram-sha-512"].map((key) =>
        loginOf(result, key),
      ),
      [
        `${PLAIN} ${clients};`,
        `${PLAIN} username="node" password="n3" ${clients} user_node="n3";`,
        `${PLAIN} username="ctl" password="c4" user_ctl="c4";`,
        undefined,
      ],
    );
    assert.deepEqual(JSON.parse(result.values["naru.scram.initial.users"]!), {
      ann: 'a"1',
      bo: "b2",
    });
    assert.equal(result.warnings, "");
  });

  test("authenticate with each mechanism, and a restart keeps their SCRAM passwords", async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const accepted = (KAFKA_CLIENT_PASSWORDS: string): Promise<string[]> =>
      runtime.run(async () => {
        const { entries } = await read({ ...users, KAFKA_CLIENT_PASSWORDS }, files);
        await using _broker = await startBroker({ runtime, dataDir: "/d", configEntries: entries });
        const found: string[] = [];
        for (const mechanism of ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
          for (const [username, password] of [
            ["bo", "old"],
            ["user", "bitnami"],
          ] as const) {
            const sasl = { mechanism, username, password };
            const bootstrapServers = "localhost:9092";
            await using kafka = new Kafka({
              runtime,
              logger: silentLogger,
              bootstrapServers,
              sasl,
            });
            await kafka
              .admin()
              .listTopics()
              .then(
                () => found.push(`${username} ${mechanism}`),
                () => {},
              );
          }
        }
        return found;
      });
    assert.deepEqual(await accepted("a,old"), ["bo PLAIN", "bo SCRAM-SHA-256", "bo SCRAM-SHA-512"]);
    assert.deepEqual(await accepted("a,new"), ["bo SCRAM-SHA-256", "bo SCRAM-SHA-512"]);
  });

  test("are not created without both a name and a password, and the warning shows no value", async () => {
    const halves = { KAFKA_CLIENT_PASSWORDS: "secret", KAFKA_INTER_BROKER_USER: "secret" };
    const { entries, warnings } = await read({ ...listeners, ...halves });
    assert.deepEqual(entries, (await read(listeners)).entries);
    assert.match(warnings, /not applied: KAFKA_CLIENT_PASSWORDS, KAFKA_INTER_BROKER_USER\./);
    assert.doesNotMatch(warnings, /secret/);
  });

  test("need one password each", async () => {
    const environment = { ...users, KAFKA_CLIENT_PASSWORDS: "a,b,c" };
    await assert.rejects(read(environment, files), /each of the 2 users .* found 3/);
  });
});

suite("Bitnami's stores", () => {
  const certs = "/opt/bitnami/kafka/config/certs/kafka";
  const environment = { KAFKA_CFG_LISTENERS: "SSL://:1", KAFKA_CERTIFICATE_PASSWORD: "pw" };

  test("are found in the certs directory, and client certificates are required", async () => {
    const files = { [`${certs}.keystore.jks`]: "", [`${certs}.truststore.jks`]: "" };
    assert.deepEqual((await read(environment, files)).values, {
      listeners: "SSL://:1",
      "ssl.keystore.location": `${certs}.keystore.jks`,
      "ssl.truststore.location": `${certs}.truststore.jks`,
      "ssl.keystore.password": "pw",
      "ssl.truststore.password": "pw",
      "ssl.key.password": "pw",
      "ssl.client.auth": "required",
    });
  });

  test("can be PEM files, and variables override client authentication", async () => {
    const files = { [`${certs}.keystore.pem`]: "chain", [`${certs}.keystore.key`]: "key" };
    const variables = {
      KAFKA_TLS_TYPE: "PEM",
      KAFKA_TLS_TRUSTSTORE_FILE: "/ca",
      KAFKA_TLS_CLIENT_AUTH: "none",
      KAFKA_TLS_SSL_CLIENT_AUTH: "requested",
    };
    assert.deepEqual((await read({ ...environment, ...variables }, files)).values, {
      listeners: "SSL://:1",
      "ssl.keystore.key": "key",
      "ssl.keystore.certificate.chain": "chain",
      "ssl.truststore.location": "/ca",
      "ssl.keystore.type": "PEM",
      "ssl.truststore.type": "PEM",
      "ssl.key.password": "pw",
      "ssl.client.auth": "none",
      "listener.name.ssl.ssl.client.auth": "requested",
    });
  });
});

suite("AclAuthorizer", () => {
  const single = {
    KAFKA_AUTHORIZER_CLASS_NAME: "kafka.security.authorizer.AclAuthorizer",
    KAFKA_ZOOKEEPER_CONNECT: "zk:2181",
    KAFKA_BROKER_ID: "1",
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1",
  };

  test("is replaced by StandardAuthorizer for a single broker or a KRaft node, with a warning", async () => {
    const kraft = { ...single, KAFKA_BROKER_ID: "2", KAFKA_PROCESS_ROLES: "broker" };
    for (const environment of [single, kraft]) {
      const { values, warnings } = await read(environment);
      assert.match(values["authorizer.class.name"]!, /metadata\.authorizer\.StandardAuthorizer$/);
      assert.match(warnings, /ACLs stored in ZooKeeper are not imported/);
    }
  });

  test("is rejected if the settings indicate several ZooKeeper brokers", async () => {
    const { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: _, ...withDefault } = single;
    for (const [environment, sign] of [
      [withDefault, /default of 3/],
      [{ ...single, KAFKA_BROKER_ID: "2" }, /broker\.id is 2/],
      [{ ...single, KAFKA_DEFAULT_REPLICATION_FACTOR: "3" }, /replication\.factor is 3/],
      [{ ...single, KAFKA_ZOOKEEPER_CONNECT: "a:1,b:1" }, /several servers/],
      [{ ...single, BROKER_ID_COMMAND: "echo 1" }, /BROKER_ID_COMMAND is set/],
    ] as const)
      await assert.rejects(read(environment), sign);
  });
});
