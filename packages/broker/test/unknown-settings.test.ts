import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, startController } from "@naru/broker";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { parseBrokerConfig } from "../src/config/parse-broker-config.ts";

const FILE = "server.properties line 1";

function notesOf(source: string, ...lines: readonly string[]): readonly string[] {
  const entries = lines.map((line) => {
    const [key = "", value = "1"] = line.split("=");
    return { key, value, source };
  });
  return parseBrokerConfig(entries).notes;
}

const words = (text: string): string[] => text.trim().split(/\s+/);

test("a topic key is an error from every source, which names the broker key", () => {
  for (const source of [FILE, "KAFKA_RETENTION_MS", "--set", "config"])
    assert.throws(() => notesOf(source, "retention.ms=-1"), /topic config.* use log.retention.ms/);

  assert.throws(() => notesOf(FILE, "remote.storage.enable=true"), /Set it on the topic/);
});

test("a near miss in a file is an error, which names the intended key", () => {
  for (const [key, intended] of Object.entries({
    "log.retentoin.ms": "log.retention.ms",
    "log.retension.bytes": "log.retention.bytes",
    "log.retention.days": "log.retention.ms",
    "log.retention.gb": "log.retention.bytes",
    LOG_DIRS: "log.dirs",
    logDirs: "log.dirs",
    "min.in.sync.replicas": "min.insync.replicas",
    "min.insync.replica": "min.insync.replicas",
    "auto.create.topic.enable": "auto.create.topics.enable",
    "auto.create.topics.enabled": "auto.create.topics.enable",
    "replication.factor.default": "default.replication.factor",
    "authoriser.class.name": "authorizer.class.name",
    "listener.name.a.ssl.client.auht": "listener.name.a.ssl.client.auth",
    "listener.name.a.plain.sasl.jaas.confg": "listener.name.a.plain.sasl.jaas.config",
  }))
    assert.throws(() => notesOf(FILE, key), { message: new RegExp(`mean ${intended}\\?`) }, key);
});

test("a suggested key has the same unit, or comes with advice to convert the value", () => {
  for (const key of [
    "log.retention.hour",
    "log.retention.minute",
    "log.roll.hour",
    "log.roll.huors",
  ]) {
    const intended = key.replace(/h\w+$/, "hours").replace(/minute$/, "minutes");
    assert.throws(() => notesOf(FILE, key), { message: new RegExp(`mean ${intended}\\? The key`) });
  }
  assert.throws(() => notesOf(FILE, "log.retention.days"), /Convert the value/);
});

test("a mistaken key in a file is only noted if the intended key has the same value", () => {
  assert.equal(notesOf(FILE, "max.message.bytes=99", "message.max.bytes=99").length, 1);
  assert.throws(() => notesOf(FILE, "max.message.bytes=99", "message.max.bytes=50"), /removing it/);
  assert.equal(notesOf("KAFKA_MAX_MESSAGE_BYTES", "max.message.bytes=").length, 1);
});

test("the keys of plug-ins, images and older Kafka releases are noted in a file, and rejected in --set", () => {
  const keys = words(`
    confluent.support.metrics.enable confluent.license.topic.replication.factor
    confluent.metrics.reporter.bootstrap.servers confluent.balancer.enable confluent.tier.enable
    cruise.control.metrics.topic cruise.control.metrics.reporter.ssl.truststore.password
    strimzi.authorization.client.id opa.authorizer.url ranger.plugin.kafka.service.name
    prometheus.metrics.reporter.listener client.quota.callback.static.produce
    ldap.java.naming.provider.url
    listener.name.a.oauthbearer.oauth.client.id listener.name.a.confluent.traffic.network.type
    zookeeper.connect zookeeper.session.timeout.ms zookeeper.connection.timeout.ms zookeeper.set.acl
    port host.name advertised.port advertised.host.name broker.id.generation.enable
    reserved.broker.max.id inter.broker.protocol.version log.message.format.version
    log.message.timestamp.difference.max.ms log.message.downconversion.enable
    offsets.commit.required.acks control.plane.listener.name delegation.token.master.key
    controlled.shutdown.max.retries password.encoder.secret auto.include.jmx.reporter
    leader.imbalance.per.broker.percentage quota.producer.default
    enable.kraft zookeeper.protocol max.request.size max.partition.fetch.bytes
    replica.fetch.max.size.mb
    bootstrap.servers brokers broker.ip broker.ids node.ip data.dir logs.dir sasl.protocol
    rest.port schema.registry.url group.share.min.size`);

  for (const key of keys) {
    assert.match(notesOf(FILE, key).join(), /not a known broker configuration and is ignored/, key);
    assert.throws(() => notesOf("--set", key), /not a known broker configuration/, key);
  }
});

test("--set accepts the keys that only Apache Kafka reads", () => {
  const keys = words(`
    metrics.context.a metrics.jmx.exclude rsm.config.a rlmm.config.a controller.quorum.fetch.new.key
    group.consumer.assignor.offload.enable group.streams.num.warmup.replicas`);
  for (const key of keys) assert.equal(notesOf("--set", key).length, 1);

  assert.deepEqual(notesOf("--set", "listener.name.plaintext.max.connections=5"), []);
});

test("a key that is only dynamic is rejected in --set, and noted in a file", () => {
  const key = "leader.replication.throttled.rate";
  assert.throws(() => notesOf("--set", key), /only be set with kafka-configs.sh/);
  assert.match(notesOf(FILE, key).join(), /only be set with kafka-configs.sh/);
});

for (const start of [startBroker, startController]) {
  test(`${start.name} rejects an unknown option and an unknown key`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const misspelled = { runtime, datadir: "/data" };

    await assert.rejects(runtime.run<unknown>(start(misspelled)), /Did you mean dataDir\?/);
    await assert.rejects(
      runtime.run<unknown>(start({ runtime, config: { "my.key": 1 } })),
      /my.key is not a known/,
    );
  });
}
