import assert from "node:assert/strict";
import { test } from "node:test";
import { externalEntries } from "./config-entries.ts";
import { environmentWarnings, type Environment } from "./environment-entries.ts";

const files = new Map([
  ["/etc/kafka/secrets/password", "secret\n"],
  ["server.properties", "num.partitions=2\nlisteners=A://localhost:1"],
]);

async function settings(
  environment: Environment,
  config?: string,
): Promise<Record<string, string>> {
  const read = async (path: string): Promise<string> =>
    files.get(path) ?? assert.fail("no such file");
  const entries = await externalEntries({ config, configFromEnv: true }, read, environment);
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

test("variable names map to keys, and Bitnami's prefix takes precedence", async () => {
  const environment = {
    KAFKA_CFG_NUM_PARTITIONS: "3",
    KAFKA_NUM_PARTITIONS: "7",
    KAFKA_LISTENER_NAME_MY__APP_SCRAM___SHA___512_SASL_JAAS_CONFIG: "a \\\n  b\nc",
    KAFKA_CFG_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH: "none",
    CLUSTER_ID: "abc",
    KAFKA_KRAFT_CLUSTER_ID: "",
  };
  assert.deepEqual(await settings(environment), {
    "num.partitions": "3",
    "listener.name.my_app.scram-sha-512.sasl.jaas.config": "a b\nc",
    "listener.name.sasl_ssl.ssl.client.auth": "none",
    "naru.cluster.id": "abc",
  });
});

test("variables of the JVM and of Kubernetes services are skipped", async () => {
  const names =
    "OPTS HEAP_OPTS JMX_PORT LOG4J_LOGGERS PORT UI_PORT SERVICE_HOST SERVICE_PORT_TLS PORT_9092_TCP_ADDR";
  const skipped = Object.fromEntries(
    names.split(" ").map((name) => [`KAFKA_${name}`, "tcp://a:1"]),
  );
  assert.deepEqual(await settings({ ...skipped, KAFKA_NARU_METRICS_PORT: "1" }), {
    "naru.metrics.port": "1",
  });
});

test("listeners default to the advertised ports, unless the file sets them", async () => {
  const environment = {
    KAFKA_ADVERTISED_LISTENERS: "A://kafka:1, B://[::1]:2",
    KAFKA_NUM_PARTITIONS: "7",
  };
  assert.equal((await settings(environment))["listeners"], "A://0.0.0.0:1, B://0.0.0.0:2");
  const merged = await settings(environment, "server.properties");
  assert.deepEqual([merged["listeners"], merged["num.partitions"]], ["A://localhost:1", "7"]);
});

test("key stores and their passwords come from the secrets directory", async () => {
  const environment = {
    KAFKA_SSL_KEYSTORE_FILENAME: "a.p12",
    KAFKA_SSL_KEY_CREDENTIALS: "password",
  };
  assert.deepEqual(await settings(environment), {
    "ssl.keystore.location": "/etc/kafka/secrets/a.p12",
    "ssl.key.password": "secret",
  });
  await assert.rejects(settings({ KAFKA_SSL_KEY_CREDENTIALS: "b" }), /name of a password file/);
});

test("without --config-from-env, one warning lists the ignored broker variables and no others", () => {
  const others = { KAFKA_BROKERS: "a:1", CLUSTER_ID: "b" };
  const off = { configFromEnv: false };
  assert.deepEqual(environmentWarnings(others, off), []);
  assert.deepEqual(
    environmentWarnings({ ...others, KAFKA_NODE_ID: "2", KAFKA_CFG_LOG_DIRS: "/" }, off),
    [
      "Ignoring broker settings in the environment: KAFKA_NODE_ID, KAFKA_CFG_LOG_DIRS. Add --config-from-env to apply them.",
    ],
  );
});

test("warnings name the environment variables that are not applied, but never show their values", () => {
  const environment = {
    KAFKA_HEAP_OPTS: "secret",
    KAFKA_HOME: "/opt/kafka",
    KAFKA_OPTS: "-Djava.security.auth.login.config=/a",
    KAFKA_NODE_ID_COMMAND: "secret",
    KAFKA_ZOOKEEPER_CONNECT: "secret",
  };
  const warnings = environmentWarnings(environment, { configFromEnv: true }).join();
  assert.match(warnings, /: KAFKA_HEAP_OPTS\..*KAFKA_NODE_ID_COMMAND is not applied.*ZooKeeper/);
  assert.doesNotMatch(warnings, /secret/);
  const users = { KAFKA_OPTS: environment.KAFKA_OPTS, KAFKA_CLIENT_USERS: "secret" };
  assert.match(
    environmentWarnings(users, { configFromEnv: true, secure: true }).join(),
    /^--secure .* not applied: KAFKA_OPTS, KAFKA_CLIENT_USERS\.$/,
  );
});

test("KAFKA_CREATE_TOPICS is read with its separator", async () => {
  const environment = { KAFKA_CREATE_TOPICS: "a:1:1;b:2:1", KAFKA_CREATE_TOPICS_SEPARATOR: ";" };
  assert.deepEqual(await settings(environment), { "naru.create.topics": "a:1:1,b:2:1" });
});
