import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { StreamsBuilder } from "@naru/streams";
import { countTopology, input, output, StreamsFixture, text } from "./test-cluster.ts";

/** Outputs "x" repeated by the input value. Its serde fails on "?", and its mapper on -1. */
function repeating(): StreamsBuilder {
  const builder = new StreamsBuilder();
  builder
    .stream(topic(input.name, { ...text, value: serdes.json<number>() }))
    .mapValues((count) => "x".repeat(count ?? 0), { name: "repeat" })
    .to(output);
  return builder;
}

const failures = [
  { kind: "deserialization", value: "?" },
  { kind: "processing", value: "-1" },
  { kind: "production", value: "2000000" },
  // The broker rejects this record. The producer rejects the previous one.
  { kind: "production", value: "5000" },
];

for (const processingGuarantee of ["at_least_once", "exactly_once_v2"] as const) {
  for (const { kind, value } of failures) {
    test(`${processingGuarantee}: a ${kind} error on ${value} fails the instance, or is dead-lettered with "continue"`, () =>
      StreamsFixture.run(1, async (fixture) => {
        await fixture.kafka
          .admin()
          .incrementalAlterConfigs([
            { type: "topic", name: output.name, set: { "max.message.bytes": "1000" } },
          ]);
        const failing = await fixture.start(repeating(), { processingGuarantee });
        const message = new RegExp(
          `^node .* topic t, partition 0, offset 1 failed: .*set ${kind}ExceptionHandler`,
          "s",
        );
        await Promise.all([
          assert.rejects(failing.ended, { code: `${kind.toUpperCase()}_FAILED`, message }),
          fixture.send([
            ["a", "1"],
            ["b", value],
            ["c", "2"],
          ]),
        ]);
        assert.equal(failing.state(), "ERROR");
        await fixture.start(repeating(), {
          processingGuarantee,
          [`${kind}ExceptionHandler`]: "continue",
          errorsDeadLetterQueueTopicName: "dead",
        });
        await fixture.sim.clock.after(5_000);
        const results = await fixture.results();
        assert.deepEqual(
          processingGuarantee === "at_least_once" ? [...new Set(results)] : results,
          ["a=x", "c=xx"],
        );
        const letters = (await fixture.records("dead")).map((each) =>
          [each.key, each.value, each.headers.get("__streams.errors.offset")].map(String),
        );
        assert.deepEqual(letters, [["b", value, "1"]]);
      }));
  }
}

test("start rejects missing topics and wrong partition counts, and creates nothing", () =>
  StreamsFixture.run(2, async (fixture) => {
    const admin = fixture.kafka.admin();
    const joining = new StreamsBuilder();
    joining.stream(input).join(joining.table(topic("other", text)), () => "");
    await assert.rejects(fixture.start(joining), {
      code: "MISSING_SOURCE_TOPIC",
      message: /naru topic create other/,
    });
    await admin.createTopics(
      ["other", "app-counts-changelog"].map((name) => ({ name, numPartitions: 3 })),
    );
    await assert.rejects(fixture.start(joining), {
      code: "WRONG_PARTITION_COUNT",
      message: /other has 3 and t has 2|t has 2 and other has 3/,
    });
    await assert.rejects(fixture.start(countTopology().builder), {
      message: /app-counts-changelog has 3 partitions, expected 2.*naru streams reset app/,
    });
    assert.equal((await admin.listTopics()).length, 4);
  }));

test("a repartition topic gets the partition count of the table that it is joined with", () =>
  StreamsFixture.run(2, async (fixture) => {
    await fixture.kafka.admin().createTopic({ name: "other", numPartitions: 3 });
    const builder = new StreamsBuilder();
    builder
      .stream(input)
      .selectKey((_key, value) => value)
      .join(builder.table(topic("other", text)), () => "");
    assert.deepEqual((await fixture.start(builder)).tasks(), ["0_0", "0_1", "1_0", "1_1", "1_2"]);
  }));

test("start fails with NAMES_SHIFTED if generated store names change, but accepts an appended store", () =>
  StreamsFixture.run(1, async (fixture) => {
    const first = new StreamsBuilder();
    const shifted = new StreamsBuilder();
    const renamed = new StreamsBuilder();
    const grouped = first.stream(input).groupByKey();
    grouped.count();
    await (await fixture.start(first)).close();
    shifted
      .stream(input)
      .filter(() => true)
      .groupByKey()
      .count();
    await assert.rejects(fixture.start(shifted), {
      code: "NAMES_SHIFTED",
      message: /STORE-0000000002-changelog, but .*STORE-0000000001-changelog/,
    });
    renamed
      .stream(input)
      .filter(() => true)
      .groupByKey()
      .count({ store: "KSTREAM-AGGREGATE-STATE-STORE-0000000001" });
    await (await fixture.start(renamed)).close();
    grouped.count();
    await fixture.start(first);
  }));

test("start fails with NAMES_SHIFTED if an unnamed store gets a name, until its changelog is deleted", () =>
  StreamsFixture.run(1, async (fixture) => {
    const [unnamed, named] = [new StreamsBuilder(), new StreamsBuilder()];
    const grouped = unnamed.stream(input).groupByKey();
    grouped.count();
    await (await fixture.start(unnamed)).close();
    named.stream(input).groupByKey().count({ store: "counts" });
    const changelog = "app-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog";

    await assert.rejects(fixture.start(named), {
      code: "NAMES_SHIFTED",
      message: new RegExp(`needs app-counts-changelog, but the cluster has ${changelog}`),
    });

    grouped.count({ store: "appended" });
    await (await fixture.start(unnamed)).close();
    await fixture.kafka.admin().deleteTopics([changelog]);
    await fixture.start(named);
  }));

test("the changelog of a table that is now restored from its topic does not shift names", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const table = builder.table(input);
    builder.stream(output).join(table, () => "");
    await (await fixture.start(builder)).close();

    table.toStream().groupByKey().count({ store: "counts" });
    await fixture.start(builder, { topologyOptimization: "all" });
  }));

test("start waits for members with another assignor to leave, and warns once", () =>
  StreamsFixture.run(1, async (fixture) => {
    const java = fixture.kafka.consumer({
      topics: [input],
      groupId: "app",
      groupInstanceId: "java",
    });
    await java.poll({ timeoutMs: 5_000 });
    await java.close();
    await fixture.start(countTopology().builder);
    assert.equal(
      fixture.warnings.filter((line) => line.includes("such as Java Kafka Streams")).length,
      1,
    );
  }));

test("an instance fails when its source topic is deleted", slow, () =>
  StreamsFixture.run(1, async (fixture) => {
    const streams = await fixture.start(countTopology().builder);
    await fixture.kafka.admin().deleteTopic(input.name);
    await assert.rejects(streams.ended, { code: "MISSING_SOURCE_TOPIC" });
  }),
);

test("close aborts a start that is waiting for a broker", () =>
  StreamsFixture.run(1, async (fixture) => {
    fixture.sim.links.partition(["one"], ["broker"]);
    const streams = fixture.create(countTopology().builder);
    await Promise.all([
      assert.rejects(streams.start(), { code: "NOT_RUNNING" }),
      streams.close(),
      streams.ended,
    ]);
  }));

test("repeated produce timeouts fail the instance after taskTimeoutMs", () =>
  StreamsFixture.run(
    1,
    async (fixture) => {
      const builder = new StreamsBuilder();
      builder.stream(input).to(topic("missing", text));
      const streams = await fixture.start(builder, {
        commitIntervalMs: 100,
        taskTimeoutMs: 5_000,
        producer: { maxBlockMs: 1_000 },
      });
      await Promise.all([
        assert.rejects(streams.ended, { code: "TASK_TIMED_OUT" }),
        fixture.send([["a", "1"]]),
      ]);
    },
    { "auto.create.topics.enable": false },
  ));

test("the generated topics of a stopped application with a longer ID are not shifted names", () =>
  StreamsFixture.run(1, async (fixture) => {
    const name = "app-v2-KSTREAM-AGGREGATE-STATE-STORE-0000000007-changelog";
    await fixture.kafka.admin().createTopic({ name });
    const builder = new StreamsBuilder();
    builder.stream(input).groupByKey().count();
    assert.deepEqual((await fixture.start(builder)).tasks(), ["0_0"]);
  }));
