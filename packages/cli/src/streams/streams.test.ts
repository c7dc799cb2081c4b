import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, serdes, topic as defineTopic } from "@naru/client";
import { encodeOffsetMetadata } from "@naru/client/parts";
import { slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { RestClient } from "@naru/schema-registry/tools";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { CommandRig } from "../command.fixture.ts";
import { builder, effects } from "./testdata/sales.ts";

const file = `${import.meta.dirname}/testdata/sales.ts`;

async function rigWithSales(lines: string): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create sales --partitions 1");
  await rig.line("produce sales", lines);
  return rig;
}

/** Starts an application and runs it until it has consumed the sales topic. */
async function started(
  { sim }: CommandRig,
  applicationId: string,
  topology = builder,
): Promise<KafkaStreams> {
  const kafka = new Kafka({
    bootstrapServers: "localhost:9092",
    runtime: sim,
    logger: silentLogger,
  });
  const streams = new KafkaStreams(kafka, topology, { applicationId });
  await sim.run(streams.start().then(() => sim.clock.after(2_000)));
  return streams;
}

/** Runs and stops an application that has a changelog, but no repartition topic. */
async function runWithStore(
  rig: CommandRig,
  { applicationId, store }: { applicationId: string; store: string },
): Promise<void> {
  const topology = new StreamsBuilder();
  const sales = defineTopic("sales", { key: serdes.string, value: serdes.string });
  topology.stream(sales).groupByKey().count({ store });

  await rig.sim.run((await started(rig, applicationId, topology)).close());
}

test(
  "streams describe --optimize measures repartition bytes on the newest records, without side effects",
  slow,
  async () => {
    const rig = await rigWithSales(`${"old\n".repeat(50)}${`${"x".repeat(100)}\n`.repeat(1_000)}`);
    effects.length = 0;
    const lines = (await rig.naru(["streams", "describe", file, "--optimize"])).out
      .trimEnd()
      .split("\n");
    assert.deepEqual(lines.slice(0, 6), [
      "repartition topics            none       all      naru",
      "number                           2         2         1",
      "bytes for 1,000 records    204,000   204,000   101,000",
      "totals-repartition: groupByKey follows selectKey (KSTREAM-KEY-SELECT-0000000001), which changes the key",
      "  all:  not merged, because mapValues (KSTREAM-MAPVALUES-0000000002) stands between",
      "  naru: merged with latest-repartition",
    ]);
    assert.match(
      lines.at(-1)!,
      /^Set topologyOptimization to "naru"\. This changes the internal topics/,
    );
    assert.deepEqual(effects, []);
  },
);

test("streams describe works without the source topic, and warns that bytes are not counted", async () => {
  const rig = await CommandRig.start();
  assert.match(
    (await rig.naru(["streams", "describe", file])).out,
    /^Topologies:\n {3}Sub-topology: 0\n/,
  );
  assert.match((await rig.naru(["streams", "describe", file, "--mermaid"])).out, /^flowchart TD\n/);
  const { out, err } = await rig.naru(["streams", "describe", file, "--optimize"]);
  assert.match(err, /^Bytes are not counted/);
  assert.match(out, /^number +2 +2 +1\ntotals-repartition/m);
  assert.match(
    (await rig.naru(["streams", "describe", file, "--export", "effects"])).err,
    /does not export a matching StreamsBuilder/,
  );
});

test(
  "streams reset rejects a running application, and keeps the topics of shop-eu when it resets shop",
  slow,
  async () => {
    const rig = await rigWithSales("a\na\n");
    const sales = await started(rig, "shop");
    const other = await started(rig, "shop-eu");
    assert.match((await rig.line("streams reset shop")).err, /'shop' is still active/);
    await rig.sim.run(Promise.all([sales.close(), other.close()]));
    assert.match(
      (await rig.line("streams reset shop --dry-run")).out,
      /^shop-totals-changelog would be deleted\.$/m,
    );
    assert.match(
      (await rig.line("streams reset shop")).out,
      /^sales will be read from the beginning\.\n(shop-(totals|latest)-\w+ was deleted\.\n){4}$/,
    );
    const again = await started(rig, "shop");
    assert.equal(await again.store("totals").get("a"), 2);
    assert.equal(again.metrics()["restore-total"], 0);
    assert.equal((await rig.line("streams reset nobody")).code, 1);
  },
);

test(
  "streams reset --delete-subjects deletes only internal subjects, even after an earlier reset",
  slow,
  async (t) => {
    const rig = await rigWithSales("a\n");
    for (const id of ["shop", "shop-eu"]) await rig.sim.run((await started(rig, id)).close());

    const internal = [
      "shop-totals-changelog-value",
      "shop-totals-repartition-key",
      "shop-j-subscription-registration-topic-vh-value",
    ];
    const others = ["sales-value", "shop-out-value", "shop-eu-totals-changelog-value"];
    const deleted: string[] = [];
    const { mock } = t.mock.method(
      RestClient.prototype,
      "request",
      async (method: string, path: string) =>
        method === "GET" ? [...internal, ...others] : [deleted.push(path)],
    );

    mock.mockImplementationOnce(() => Promise.reject(new Error("unreachable")));
    assert.equal((await rig.line("streams reset shop --delete-subjects")).code, 1);
    assert.match(
      (await rig.line("streams reset shop --schema-registry x")).err,
      /requires --delete/,
    );
    assert.match(
      (await rig.line("streams reset shop --delete-subjects --dry-run")).out,
      /^Subject shop-totals-changelog-value would be soft-deleted/m,
    );
    assert.match((await rig.line("streams reset shop")).out, /shop-totals-changelog was deleted/);
    assert.equal(deleted.length, 0);

    await rig.line("streams reset shop --delete-subjects");
    assert.deepEqual(
      deleted,
      internal.map((subject) => `/subjects/${subject}?permanent=false`),
    );
  },
);

test(
  "kafka-streams-application-reset --force removes a member that did not leave",
  slow,
  async () => {
    const rig = await rigWithSales("a\na\n");
    await rig.sim.run((await started(rig, "shop")).close({ leaveGroup: false }));
    const reset = (more: string) =>
      rig.kafkaTool(
        "kafka-streams-application-reset",
        `--application-id shop --input-topics sales ${more}`,
      );
    assert.match(
      (await reset("--shift-by -1")).err,
      /^ERROR: Consumer group 'shop' is still active/,
    );
    assert.match(
      (await reset("--force --internal-topics sales")).err,
      /sales is no internal topic/,
    );
    assert.match((await reset("--shift-by -1")).err, /is still active/);
    assert.match(
      (await reset("--force --shift-by -1")).out,
      /^Topic: sales Partition: 0 Offset: 1$/m,
    );
    assert.equal(await (await started(rig, "shop")).store("totals").get("a"), 1);
  },
);

test("a reset keeps an input topic that is named like a changelog", async () => {
  const rig = await rigWithSales("a\n");
  const name = "shop-prices-changelog";
  await rig.line(`topic create ${name} --partitions 1`);
  const { out } = await rig.kafkaTool(
    "kafka-streams-application-reset",
    `--application-id shop --input-topics ${name}`,
  );
  assert.match(out, /^Deleting inferred internal topics \[\]$/m);
  assert.equal(
    (await rig.line("streams reset shop")).out,
    `${name} will be read from the beginning.\n`,
  );
});

const OWN = "shop-totals-changelog";
const EU = "shop-eu-totals-changelog";
const GENERATED = "shop-eu-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog";
const TABLE = "shop-eu-sales-STATE-STORE-0000000000-changelog";
const TOOL = "kafka-streams-application-reset";

const resets: [flags: string, deleted: string[], prints: RegExp][] = [
  [
    "shop",
    [],
    /:\n {2}shop-eu-totals-changelog \(shop or shop-eu\)\n(.*other topics.*\n)?Pass --topology/,
  ],
  ["shop-eu", [], /Nothing was changed/],
  ["shop --topology FILE", [OWN], /^shop-eu-totals-changelog was kept/m],
  ["shop-eu --topology FILE", [EU, GENERATED, TABLE], /was deleted/],
  [`shop --keep-topic ${EU}`, [OWN], /was kept/],
  [`shop --delete-topic ${EU}`, [OWN, EU], /was deleted/],
  [`shop --delete-topic ${GENERATED}`, [], /is not an internal topic of 'shop'/],
  ["shop --topology FILE --keep-topic typo", [], /typo does not exist/],
  ["shop --export builder", [], /requires --topology/],
];

for (const [flags, deleted, prints] of resets) {
  test(`without groups, streams reset ${flags} deletes ${deleted.length} topics`, async () => {
    const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
    const topics = ["sales", OWN, EU, GENERATED, TABLE];
    await rig.line(`topic create ${topics.join(" ")}`);

    const args = flags.split(" ").map((each) => (each === "FILE" ? file : each));
    const { out, err, code } = await rig.naru(["streams", "reset", ...args]);
    assert.match(out + err, prints);
    assert.equal(code, deleted.length === 0 ? 1 : 0);

    const left = (await rig.line("topic list")).out.split(/\s+/);
    assert.deepEqual(
      topics.filter((topic) => !left.includes(topic)),
      deleted,
    );
  });
}

test("the Kafka tool keeps a topic that may belong to an application without a group", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line(`topic create ${OWN} ${EU}`);
  const reset = (more = "") => rig.kafkaTool(TOOL, `--application-id shop${more}`);

  const rejected = await reset();
  assert.equal(rejected.code, 1);
  assert.match(
    rejected.err,
    /changelog \(shop or shop-eu\)\n.*other topics are: shop-\S+\n.*--internal-topics/,
  );

  assert.equal((await reset(` --internal-topics ${OWN}`)).code, 0);
  assert.match((await rig.line("topic list")).out, /^TOPIC.*\nshop-eu-totals-changelog.*\n$/);
});

test("the Kafka tool fails for an unknown application, and for a file without the input", async () => {
  const rig = await rigWithSales("a\n");
  await rig.line("topic create other");
  rig.files.set("plan", "other,0,0\n");

  for (const [flags, message] of [
    ["", /'shop' does not exist/],
    [" --input-topics sales --from-file plan", /no offset for the input topic sales/],
  ] as const) {
    const { code, err } = await rig.kafkaTool(TOOL, `--application-id shop${flags}`);
    assert.equal(code, 1);
    assert.match(err, message);
  }
});

test("a forward reset by the Kafka tool keeps no completed records, because it deletes the state", async () => {
  const rig = await rigWithSales("a\nb\nc\nd\n");
  const { sim } = rig;
  const kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: sim });
  const metadata = encodeOffsetMetadata(0, [{ from: 2, to: 4 }]);
  const commit = { topic: "sales", partition: 0, offset: 0, metadata };
  await sim.run(kafka.admin().alterConsumerGroupOffsets("shop", [commit]));

  await rig.kafkaTool(TOOL, "--application-id shop --input-topics sales --shift-by 1");

  const offsets = await sim.run(kafka.admin().listConsumerGroupOffsets("shop"));
  assert.partialDeepStrictEqual(offsets, [{ offset: 1, metadata: "" }]);
  await sim.run(kafka.close());
});

test("--topology keeps a named topic that the topology lacks", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line(`topic create ${OWN} shop-price-changelog`);

  const { out } = await rig.naru(["streams", "reset", "shop", "--topology", file]);
  assert.equal(out, `${OWN} was deleted.\nshop-price-changelog was kept.\n`);
});

test("a source topic's name does not rule out an existing group", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line("topic create eu-sales");
  await rig.kafkaTool(TOOL, "--application-id shop-eu --input-topics eu-sales");
  await rig.line(`topic create ${TABLE}`);

  assert.match((await rig.line("streams reset shop")).err, /Nothing was changed/);
});

test("a hyphen in the application ID alone requires no flag", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line(`topic create ${EU} shop-us-totals-changelog`);

  assert.equal((await rig.line("streams reset shop-eu")).out, `${EU} was deleted.\n`);
});

test(
  "an unrelated group decides nothing, and a rejected reset removes no member",
  slow,
  async () => {
    const rig = await rigWithSales("a\n");
    await rig.sim.run((await started(rig, "shop")).close({ leaveGroup: false }));
    await rig.kafkaTool(TOOL, "--application-id shop-eu --input-topics sales");
    await rig.line(`topic create ${EU}`);

    const reset = (more: string) => rig.kafkaTool(TOOL, `--application-id shop ${more}`);
    assert.match((await rig.line("streams reset shop --force")).err, /Nothing was changed/);
    assert.match((await reset("--force")).err, /Nothing was changed[^]*--internal-topics/);
    assert.match((await rig.line("streams reset shop")).err, /is still active/);
    assert.match((await reset(`--force --internal-topics ${EU}`)).out, /^Deleting specified/m);
  },
);

test("a shorter group counts as an owner only if it is a streams application", slow, async () => {
  const rig = await rigWithSales("a\n");
  await rig.kafkaTool(TOOL, "--application-id shop --input-topics sales");
  await rig.line(`topic create ${EU}`);
  assert.equal((await rig.line("streams reset shop-eu")).out, `${EU} was deleted.\n`);

  await runWithStore(rig, { applicationId: "shop", store: "eu-totals" });
  assert.match((await rig.line("streams reset shop-eu")).err, /Nothing was changed/);
});

test("a reset keeps the topics of a streams application with a longer ID", slow, async () => {
  const rig = await rigWithSales("a\n");
  for (const applicationId of ["shop", "shop-eu"])
    await runWithStore(rig, { applicationId, store: "totals" });

  assert.match(
    (await rig.kafkaTool(TOOL, "--application-id shop --dry-run")).out,
    /topics \[shop-totals-changelog\]/,
  );
  assert.equal(
    (await rig.line("streams reset shop")).out,
    `sales will be read from the beginning.\n${OWN} was deleted.\n${EU} was kept.\n`,
  );
});

const SUBSCRIPTION_STORE = "shop-enrich-subscription-store-changelog";

test("a reset deletes the topics of a named foreign-key join", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line(`topic create ${SUBSCRIPTION_STORE} shop-enrich-subscription-registration-topic`);

  assert.match((await rig.line("streams reset shop")).out, /^(shop-\S+ was deleted\.\n){2}$/);
});

test("a reset keeps a sibling's ordinary store that is named subscription-store", async () => {
  const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
  await rig.line(`topic create ${SUBSCRIPTION_STORE} shop-other-subscription-registration-topic`);

  assert.match((await rig.line("streams reset shop")).err, /Nothing was changed/);
  assert.ok((await rig.line("topic list")).out.includes(SUBSCRIPTION_STORE));
});
