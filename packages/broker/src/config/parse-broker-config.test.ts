import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { ConfigError, parseProperties } from "@naru/config";
import { describeBrokerConfigs } from "./describe-configs.ts";
import { parseBrokerConfig, type ParsedBrokerConfig } from "./parse-broker-config.ts";

function parse(text: string): ParsedBrokerConfig {
  const entries = parseProperties(text).map(({ key, value, line }) => {
    return { key, value, source: `test.properties line ${line}` };
  });
  return parseBrokerConfig(entries);
}

function problemsOf(text: string): string[] {
  try {
    parse(text);
  } catch (error) {
    if (error instanceof ConfigError) {
      return error.problems.map(({ source, problem }) => `${source}: ${problem}`);
    }
    throw error;
  }
  return [];
}

/** The settings in Kafka 4.3's config/server.properties. */
const kafkaServerProperties = `
process.roles=broker,controller
node.id=1
controller.quorum.bootstrap.servers=localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
inter.broker.listener.name=PLAINTEXT
advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,\\
  SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL
num.network.threads=3
num.io.threads=8
socket.send.buffer.bytes=102400
socket.receive.buffer.bytes=102400
socket.request.max.bytes=104857600
log.dirs=/tmp/kraft-combined-logs
num.partitions=1
num.recovery.threads.per.data.dir=2
offsets.topic.replication.factor=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.retention.hours=168
log.segment.bytes=1073741824
log.retention.check.interval.ms=300000
`;

describe("parsing the broker configuration", () => {
  test("accepts Kafka's own server.properties", () => {
    const { config, listeners, notes } = parse(kafkaServerProperties);
    assert.deepEqual(config.logDirs, ["/tmp/kraft-combined-logs"]);
    assert.equal(config.logRetentionMs, 604_800_000);
    assert.deepEqual(listeners.listeners, [
      { listenerName: "PLAINTEXT", securityProtocol: "PLAINTEXT", host: "", port: 9092 },
    ]);
    assert.deepEqual(
      listeners.advertised.map(({ host }) => host),
      ["localhost"],
    );
    assert.equal(listeners.controllerListeners[0]?.port, 9093);
    const about = (key: string): boolean =>
      notes.some((note) => note.includes(`: ${key} does not`));
    assert.ok(about("num.io.threads") && about("num.network.threads"));
    assert.ok(!about("num.partitions") && !about("offsets.topic.replication.factor"));
  });

  test("accepts an empty configuration and binds the loopback interface", () => {
    const { config, listeners, notes } = parse("");
    assert.equal(config.nodeId, 1);
    assert.equal(listeners.listeners[0]?.host, "127.0.0.1");
    assert.equal(listeners.interBrokerListenerName, "PLAINTEXT");
    assert.deepEqual(notes, []);
  });

  test("reports all errors, each with the value, the violated rule and the source line", () => {
    assert.deepEqual(
      problemsOf("num.partitions=x\nlog.segment.bytes=100\nssl.provider=/k\nlog.dirs=/a,/b"),
      [
        "test.properties line 1: Invalid value x for configuration num.partitions: Not a number of type INT",
        "test.properties line 2: Invalid value 100 for configuration log.segment.bytes: Value must be at least 1048576",
        "test.properties line 3: Configuration ssl.provider is not supported yet: " +
          "found '/k', expected it unset. Java provider of TLS. Naru cannot load Java classes.",
        "test.properties line 4: log.dirs: found 2 directories (/a, /b), expected one. " +
          "Multiple log directories are not supported yet. Add a new broker to the cluster and " +
          "move this broker's replicas with 'naru broker drain'.",
      ],
    );
  });

  test("never shows a password in an error", () => {
    const [problem = ""] = problemsOf("delegation.token.secret.key=hunter2");
    assert.match(problem, /secret\.key is not supported yet: found a value/);
    assert.doesNotMatch(problem, /hunter2/);
  });

  test("uses the last entry for a repeated key", () => {
    const { config } = parseBrokerConfig([
      { key: "num.partitions", value: "oops", source: "file" },
      { key: "num.partitions", value: "3", source: "--set" },
    ]);
    assert.equal(config.numPartitions, 3);
  });

  test("accepts an unsupported key only at its default value", () => {
    assert.deepEqual(problemsOf("sasl.kerberos.kinit.cmd=/usr/bin/kinit"), []);
    assert.equal(problemsOf("sasl.kerberos.kinit.cmd=kinit").length, 1);
  });

  test("rejects an unsupported value and lists the supported ones", () => {
    assert.deepEqual(problemsOf("log.cleanup.policy=delete,compact\ncompression.lz4.level=3"), [
      "test.properties line 2: Invalid value 3 for configuration compression.lz4.level: It is not supported yet. Supported values: 9",
    ]);
  });

  test("prefers milliseconds over minutes over hours, and log.dirs over log.dir", () => {
    const retention = (text: string): number => parse(text).config.logRetentionMs;
    assert.equal(retention("log.retention.hours=1"), 3_600_000);
    assert.equal(retention("log.retention.hours=1\nlog.retention.minutes=2"), 120_000);
    assert.equal(retention("log.retention.minutes=2\nlog.retention.ms=3"), 3);
    assert.equal(retention("log.retention.minutes=-5"), -1);
    assert.equal(parse("log.roll.hours=2").config.logRollMs, 7_200_000);
    assert.equal(parse("log.flush.scheduler.interval.ms=9").config.logFlushIntervalMs, 9);
    assert.deepEqual(parse("log.dir=/a").config.logDirs, ["/a"]);
    assert.deepEqual(parse("log.dir=/a\nlog.dirs=/b").config.logDirs, ["/b"]);
  });

  test("accepts broker.id as an alias of node.id, but rejects conflicting values", () => {
    for (const text of ["broker.id=7", "node.id=7"]) {
      const { config, layers } = parse(text);
      assert.equal(config.nodeId, 7);
      const described = describeBrokerConfigs(layers);
      for (const key of ["node.id", "broker.id"]) {
        assert.equal(described.find(({ name }) => name === key)?.value, "7", `${key} of ${text}`);
      }
    }
    assert.match(problemsOf("broker.id=7\nnode.id=8")[0] ?? "", /same value as `broker.id`/);
  });

  test("reports a failed check across several keys at the line of the key that was set", () => {
    const cases: [string, RegExp][] = [
      ["log.retention.hours=0", /line 1: log\.retention\.ms must be unlimited/],
      ["log.roll.ms=0", /log\.roll\.ms must be greater than or equal to 1/],
      ["max.connections.per.ip=0", /can be set to zero only if/],
      ["max.connections.per.ip.overrides=abc", /expected address:count/],
      ["queued.max.request.bytes=5", /must be larger or equal to socket.request.max.bytes/],
      ["process.roles=broker", /must be set to the addresses of the controllers/],
      [
        "security.inter.broker.protocol=PLAINTEXT\ninter.broker.listener.name=PLAINTEXT",
        /Only one of/,
      ],
    ];
    for (const [text, expected] of cases) assert.match(problemsOf(text)[0] ?? "", expected);
  });
});

describe("the controller's address", () => {
  test("is accepted when it is this node's own", () => {
    const listeners = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
    assert.deepEqual(problemsOf(`${listeners}controller.quorum.voters=1@localhost:9093`), []);
    const bootstrap = "controller.quorum.bootstrap.servers=";
    assert.deepEqual(problemsOf(`${listeners}${bootstrap}[::1]:9093`), []);
    const advertised = "advertised.listeners=PLAINTEXT://kafka.example:9092\n";
    assert.deepEqual(problemsOf(`${listeners}${advertised}${bootstrap}kafka.example:9093`), []);
    assert.deepEqual(problemsOf("controller.quorum.bootstrap.servers=localhost:9093"), []);
  });

  test("is rejected when it is malformed or belongs to another node", () => {
    const listeners = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n";
    const cases = [
      "controller.quorum.voters=2@localhost:9093",
      "controller.quorum.voters=2@a:1,3@b:1",
      "controller.quorum.voters=1@a:1,2@b:1,2@c:1",
      "controller.quorum.voters=localhost:9093",
      "controller.quorum.bootstrap.servers=localhost:9094",
      "controller.quorum.bootstrap.servers=elsewhere:9093",
      "controller.quorum.bootstrap.servers=nowhere",
    ];
    for (const text of cases) assert.equal(problemsOf(listeners + text).length, 1, text);
  });
});

test("metadata.log.dir is accepted when it is the data directory", () => {
  for (const path of ["/var/kafka", "/var/kafka/", "/var/./kafka"]) {
    assert.deepEqual(problemsOf(`log.dirs=/var/kafka\nmetadata.log.dir=${path}`), []);
  }
  const [problem] = problemsOf("log.dirs=/var/kafka\nmetadata.log.dir=/var/metadata");
  assert.match(problem!, /expected the data directory, \/var\/kafka/);
});

describe("a combined node with several voters", () => {
  const voters = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n";
  const node = `${voters}listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n`;

  test("has the replication defaults of a cluster", () => {
    const { config } = parse(node);
    assert.deepEqual(
      [config.offsetsTopicReplicationFactor, config.transactionStateLogMinIsr],
      [3, 2],
    );
  });

  test("needs a controller listener with a fixed port", () => {
    assert.match(problemsOf(voters).join(), /needs a controller listener/);
    assert.match(problemsOf(node.replace("://:9093", "://:0")).join(), /fixed port/);
  });

  test("accepts controller.quorum.fetch.timeout.ms, which a single node reports as unused", () => {
    const key = "controller.quorum.fetch.timeout.ms=5000";
    assert.deepEqual(parse(node + key).notes, []);
    assert.match(parse(key).notes.join(), /does not apply/);
  });

  test("is rejected with process.roles=controller", () => {
    const controller = `${voters}process.roles=controller\nlisteners=CONTROLLER://:9093`;
    assert.match(problemsOf(controller).join(), /naru quorum start/);
  });
});

test("the size limit rejects a mistake of units, an invalid pattern and a list of names", () => {
  for (const text of ["bytes=-1", "bytes=33554432", "exclude=", "exclude=a{1,2}|b"])
    assert.deepEqual(problemsOf(`naru.retention.total.${text}`), []);

  for (const text of ["bytes=0", "bytes=33554431", "exclude=*-dlt", "exclude=a,b"])
    assert.match(problemsOf(`naru.retention.total.${text}`).join(), /found .*, expected/);
});
