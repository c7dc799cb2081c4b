import assert from "node:assert/strict";
import { test } from "node:test";
import { fromProperties, fromSpring } from "@naru/client/config";
import { consumerConfigs, Kafka, producerConfigs } from "@naru/client/tools";
import { brokerConfigs, groupConfigs, topicConfigs } from "@naru/broker/tools";
import type { ConfigTable } from "@naru/config";
import { slow } from "@naru/harness/test-size";
import { combineGoals, connect, goals, profile, topicChanges } from "@naru/lab/tools";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import { CommandRig } from "../command.fixture.ts";

test("the default that a tuning goal lists for each setting matches the client or broker config definition", () => {
  const tables: Record<string, ConfigTable> = {
    producer: producerConfigs,
    consumer: consumerConfigs,
    topic: topicConfigs,
    broker: brokerConfigs,
    group: groupConfigs,
  };
  for (const { scope, key, default: value } of goals.flatMap(
    (goal) => combineGoals([goal]).settings,
  )) {
    // The goals list Java's default, which differs for isolation.level.
    if (scope !== "streams" && key !== "replication.factor" && key !== "isolation.level")
      assert.equal(tables[scope]![key]!.default ?? "", value, key);
  }
});

test(
  "the client accepts the profile of every goal pair as code, a properties file and Spring YAML",
  slow,
  async () => {
    const rig = await CommandRig.start();
    const options = { runtime: rig.sim, logger: silentLogger };
    const texts = (values: object = {}) =>
      Object.entries(values)
        .map((entry) => entry.join("="))
        .sort();
    for (const [first, second] of goals.flatMap((a) => goals.map((b) => [a, b] as const))) {
      const { producer, consumer } = profile(first, second);
      const kafka = new Kafka(options);
      kafka.producer({ ...producer });
      kafka.consumer({ groupId: "g", ...consumer });
      await rig.sim.run(kafka.close());
      for (const [format, read] of [
        ["properties", fromProperties],
        ["spring", fromSpring],
      ] as const) {
        const file = read(
          (await rig.line(`lab profile ${first},${second} --format ${format}`)).out,
          options,
        );
        // A properties file is also for Java.
        const commitsManually = format === "properties" && [first, second].includes("durability");
        const manualCommits = commitsManually ? { enableAutoCommit: false } : {};
        assert.deepEqual(
          [texts(file.producer), texts(file.consumer)],
          [texts(producer), texts({ ...consumer, ...manualCommits })],
        );
      }
    }
  },
);

test("the first of two conflicting goals takes precedence, and the conflict is reported", async () => {
  const { out } = await (await CommandRig.start()).line("lab profile durability,latency");
  assert.match(out, /^producer +acks=all .*^producer +linger\.ms=0 /ms);
  assert.match(out, /latency wants acks=1, but durability comes first with acks=all/);
});

test("lab profile reviews a Spring file that has custom serializers and unresolved placeholders", async () => {
  const rig = await CommandRig.start();
  rig.files.set(
    "application.yml",
    `spring:
  kafka:
    bootstrap-servers: \${NOT_SET_ANYWHERE}
    properties:
      sasl.jaas.config: \${NOT_SET_EITHER}
    producer:
      acks: 1
      batch-size: 64KB
      compression-type: zstd
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
      properties:
        linger.ms: 0
`,
  );
  const { out, err } = await rig.line("lab profile application.yml");
  assert.equal(err, "");
  assert.match(
    out,
    /^Read .* Spring .*\n\nRisks to durability:\n +acks=1\n.* lost .*\n +Fix: Set acks=all/,
  );
  assert.match(out, /enable.idempotence=false is implied by acks=1/);
  assert.match(out, /linger.ms=0, batch.size=65536: /);
});

test("Spring's default commit setting is not mistaken for user tuning", async () => {
  const rig = await CommandRig.start();
  rig.files.set("application.yml", "spring.kafka.producer.compression-type: lz4");
  const { out } = await rig.line("lab profile application.yml --format json");
  assert.deepEqual(JSON.parse(out).tunedFor, ["throughput"]);
});

test("lab profile reviews the topic defaults in server.properties as topic settings", async () => {
  const rig = await CommandRig.start();
  rig.files.set("server.properties", "default.replication.factor=2\r\nmin.insync.replicas=2\r\n");
  assert.match(
    (await rig.line("lab profile server.properties")).out,
    /min.insync.replicas=2, default.replication.factor=2\n.* writes/,
  );

  rig.files.set("SERVER.PROPERTIES", "num.partitions=3\n");
  assert.match((await rig.line("lab profile SERVER.PROPERTIES")).out, /as broker properties/);
});

test("keys that no rule examines are listed, and are not an error", async () => {
  const rig = await CommandRig.start();
  rig.files.set(
    "a.properties",
    "send.buffer.bytes=9\nschema.registry.url=x\ncompression.type=producer",
  );
  const { code, out } = await rig.line("lab profile a.properties");
  assert.equal(code, 0);
  assert.match(out, /not reviewed:\n +send.buffer.bytes\n +schema.registry.url\n/);
});

test("all invalid lines of a file are reported together", async () => {
  const rig = await CommandRig.start();
  rig.files.set("a.properties", "linger.msec=5\nacks=2\n");
  const { code, err } = await rig.line("lab profile a.properties");
  assert.equal(code, 1);
  assert.match(err, /line 1.*Did you mean linger\.ms.*line 2/s);
});

test("the generated topic script adds replicas and sets only changed configs, and is not executed", async () => {
  const cluster = await startCluster({ time: "virtual" });
  await cluster.createTopic("orders", {
    replicasAssignments: [[2]],
    configs: { "min.insync.replicas": "1" },
  });
  const admin = connect({ access: cluster, runtime: cluster.runtime("lab") }).admin();
  const goal = {
    topic: "orders",
    settings: combineGoals(["durability"]).settings,
    flags: "",
    signal: new AbortController().signal,
  };
  const script = await cluster.run(topicChanges(admin, goal));
  assert.match(
    script.join("\n"),
    /"replicas":\[2,[13],[13]\].*--add-config min.insync.replicas=2$.*topics.enable=false/ms,
  );
  assert.deepEqual(await cluster.run(topicChanges(admin, goal)), script);

  const { settings } = combineGoals(["availability"]);
  const available = await cluster.run(topicChanges(admin, { ...goal, settings }));
  assert.match(available.join("\n"), /reassign-partitions.*unclean/s);
});

test("the availability profile works on one broker, and keeps the replicas of a later goal", () => {
  assert.equal(profile("availability").topic.replicationFactor, undefined);
  assert.equal(profile("availability", "durability").topic.replicationFactor, 3);
});

test("a stray Spring key does not hide a client's keys, and a Spring file lists stray Kafka keys", async () => {
  const rig = await CommandRig.start();
  for (const name of ["client.properties", "application.properties"])
    rig.files.set(name, "acks=0\nspring.kafka.consumer.auto-commit-interval=1000\n");

  assert.match(
    (await rig.line("lab profile client.properties")).out,
    /Risks to durability:\s+acks=0.*not reviewed:\s+spring.kafka/s,
  );
  assert.match(
    (await rig.line("lab profile application.properties")).out,
    /not reviewed:.* acks\n.*does not pass acks to Kafka/s,
  );
});

test("a key that resembles a tuning key gets a suggestion, and is not an error", async () => {
  const rig = await CommandRig.start();
  for (const prefix of ["", "spring.kafka.properties."]) {
    const lines = ["ack=0", "compression=lz4", "auto.commit.enable=false"];
    rig.files.set("a.properties", lines.map((line) => prefix + line).join("\n"));
    const { code, out } = await rig.line("lab profile a.properties");
    assert.match(out, /mean\s+acks\?.*mean\s+compression.type\?.*mean\s+enable.auto.commit\?/s);
    assert.equal(code, 0);
  }
});

test("a Spring key that resembles a tuning key gets a suggestion", async () => {
  const rig = await CommandRig.start();
  rig.files.set("a.yml", "spring.kafka.producer: { ack: 0, retries: 3 }");
  assert.match(
    (await rig.line("lab profile a.yml")).out,
    /mean\s+spring.kafka.producer.properties.acks\?/,
  );
});

test("lab profile prints no password from a broker's, a client's or a Spring file", async () => {
  const rig = await CommandRig.start();
  const passwordKeys = Object.entries<ConfigTable[string]>({ ...brokerConfigs, ...producerConfigs })
    .filter(([, { type }]) => type === "password")
    .map(([key]) => key);
  const keys = [
    ...passwordKeys.flatMap((key) => [key, `listener.name.a.${key}`, `producer.${key}`]),
    "listener.name.a.plain.sasl.jaas.config",
    "basic.auth.user.info",
    "my.plugin.secret",
  ];
  const lines = keys.map((key) => `${key}={"alice":"wonderland"}`);
  rig.files.set("server.properties", ["process.roles=broker", "log.dirs=/a", ...lines].join("\n"));
  rig.files.set("client.properties", ["acks=1", ...lines].join("\n"));
  rig.files.set(
    "application.properties",
    ["acks=1", ...lines].map((line) => `spring.kafka.properties.${line}`).join("\n"),
  );

  for (const file of rig.files.keys()) {
    for (const format of ["", " --format json"]) {
      const { out, err } = await rig.line(`lab profile ${file}${format}`);
      assert.match(out, /my.plugin.secret/, err);
      assert.doesNotMatch(out + err, /wonderland/);
    }
  }
});
