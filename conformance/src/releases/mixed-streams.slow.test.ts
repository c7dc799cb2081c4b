// Streams instances of a release and of the working tree in one group, in virtual time.
// The first instance to start is the group leader.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { BROKER } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import type { SimulatedNode } from "@naru/runtime/simulated";
import type { KafkaStreams, StreamsBuilder, StreamsOptions } from "@naru/streams";
import { exactlyOnce, StreamsFixture } from "../../../packages/streams/test/test-cluster.ts";
import { checkOut, root } from "../../../tools/releases/checkout.ts";
import { LAST_RELEASE } from "../../../tools/releases/release-list.ts";
import { loadPackages } from "./counts/packages.ts";

function loadRelease(commit: string): ReturnType<typeof loadPackages> {
  return releases.getOrInsertComputed(commit, () =>
    loadPackages(checkouts.use(checkOut(commit)).directory),
  );
}

const releases = new Map<string, ReturnType<typeof loadPackages>>();
const checkouts = new DisposableStack();
const versions = {
  /** The last release whose foreign-key joins depend on the format. */
  "68c72ddd": await loadRelease("68c72ddd"),
  /** The last release whose default is at-least-once. */
  d4d18da5: await loadRelease("d4d18da5"),
  released: await loadRelease(LAST_RELEASE),
  current: await loadPackages(root),
};
after(() => checkouts.dispose());
const words = Array.from("abcdefghijkl");

interface Deployment {
  readonly joins?: boolean;
  readonly machine?: string | SimulatedNode;
  readonly options?: Partial<StreamsOptions>;
}

function start(
  fixture: StreamsFixture,
  version: keyof typeof versions,
  { joins = false, machine = "one", options = exactlyOnce }: Deployment = {},
): Promise<KafkaStreams> {
  const { client, streams } = versions[version];
  const text = (name: string) =>
    client.topic(name, { key: client.serdes.string, value: client.serdes.string });
  const builder = new streams.StreamsBuilder();
  const source = builder.stream(text("t"));
  (joins ? source.leftJoin(builder.table(text("rows"), { store: "rows" }), (word) => word) : source)
    .groupBy((_key, word) => word, { value: client.serdes.string })
    .count({ store: "counts" })
    .toStream()
    .mapValues(String)
    .to(text("out"));

  return run(fixture, version, builder, { machine, options });
}

/** Starts a foreign-key join whose left serde appends `padding` to each value. */
function startJoin(
  fixture: StreamsFixture,
  version: keyof typeof versions,
  { padding = "", machine = "one" } = {},
): Promise<KafkaStreams> {
  const { client, streams } = versions[version];
  const text = { key: client.serdes.string, value: client.serdes.string };
  const value = {
    serialize: (word: string) => word + padding,
    deserialize: (bytes: Buffer) => String(bytes).trim(),
  };
  const builder = new streams.StreamsBuilder();
  builder
    .table(client.topic("t", { ...text, value }))
    .join(
      builder.table(client.topic("rows", text)),
      (word) => word,
      (_word, row) => row,
    )
    .toStream()
    .to(client.topic("out", text));

  return run(fixture, version, builder, { machine });
}

async function run(
  fixture: StreamsFixture,
  version: keyof typeof versions,
  builder: StreamsBuilder,
  { machine, options = exactlyOnce }: Deployment,
): Promise<KafkaStreams> {
  const { client, streams } = versions[version];
  const kafka = new client.Kafka({
    bootstrapServers: `${BROKER}:9092`,
    runtime: typeof machine === "object" ? machine : fixture.sim.node(`${version}-${machine}`),
    logger: { ...silentLogger, warn: (line) => void fixture.warnings.push(line) },
  });
  const instance = new streams.KafkaStreams(kafka, builder, {
    applicationId: "app",
    ...(typeof machine === "string" && { applicationServer: `${version}-${machine}:80` }),
    ...options,
  });
  await instance.start();
  return instance;
}

/** Sends each word once more, and checks that every count so far was written once. */
async function assertCounts(fixture: StreamsFixture, length: number): Promise<void> {
  await fixture.send(words.map((word) => [word, word]));
  await fixture.sim.clock.after(10_000);

  const expected = words.flatMap((word) => Array.from({ length }, (_, at) => `${word}=${at + 1}`));
  assert.deepEqual((await fixture.results()).sort(), expected);
}

for (const [from, to] of [
  ["released", "current"],
  ["current", "released"],
] as const) {
  test(`a group rolls from ${from} to ${to} instances with exact counts and no warning`, () =>
    StreamsFixture.run(4, async (fixture) => {
      const leader = await start(fixture, from);
      const follower = await start(fixture, to);
      await assertCounts(fixture, 1);
      assert.deepEqual([leader.tasks().length, follower.tasks().length], [4, 4]);

      await start(fixture, to, { machine: "two" });
      await assertCounts(fixture, 2);

      await leader.close();
      await assertCounts(fixture, 3);
      assert.deepEqual(fixture.warnings, []);
    }));

  for (const joins of [true, false]) {
    const change = joins ? "adds a join" : "removes a join";

    test(`a ${to} member that ${change} runs under a ${from} leader, and then takes over`, () =>
      StreamsFixture.run(4, async (fixture) => {
        await fixture.kafka.admin().createTopic({ name: "rows", numPartitions: 4 });
        const leader = await start(fixture, from, { joins: !joins });
        await start(fixture, to, { joins });
        await assertCounts(fixture, 1);
        assert.match(fixture.warnings.join(), /instances run different topologies/);

        await leader.close();
        await assertCounts(fixture, 2);
      }));
  }
}

for (const [leader, member] of [
  ["released", "current"],
  ["current", "released"],
] as const) {
  test(`under a ${leader} leader, a ${member} member lists all 3 instances that share 2 tasks`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await start(fixture, leader);
      await start(fixture, member);
      const last = await start(fixture, member, { machine: "two" });
      await assertCounts(fixture, 1);

      assert.equal(last.metadataForAllStreamsClients().length, 3);
    }));
}

for (const release of ["68c72ddd", "released"] as const) {
  test(`a ${release} foreign-key join survives a mixed group, a new format and a rollback`, () =>
    StreamsFixture.run(4, async (fixture) => {
      const expected: string[] = [];
      const assertFollows = async (row: string): Promise<void> => {
        await fixture.send(
          words.map((word) => [word, row]),
          "rows",
        );
        await fixture.sim.clock.after(10_000);
        expected.push(...words.map((word) => `left-${word}=${row}`));
        assert.deepEqual((await fixture.results()).sort(), expected.sort());
      };
      await fixture.kafka.admin().createTopic({ name: "rows", numPartitions: 4 });
      const released = await startJoin(fixture, release);
      await fixture.send(words.map((word) => [`left-${word}`, word]));
      await assertFollows("released");

      const upgraded = await startJoin(fixture, "current");
      await assertFollows("mixed");

      await upgraded.close();
      const changed = await startJoin(fixture, "current", { padding: " ", machine: "two" });
      await assertFollows("mixed formats");

      await released.close();
      await assertFollows("new format");

      await changed.close();
      await startJoin(fixture, release, { padding: " ", machine: "two" });
      await assertFollows("rollback");
      assert.deepEqual(fixture.warnings, []);
    }));
}

test("an at-least-once group with live input rolls to the default, exactly-once, with exact counts", () =>
  StreamsFixture.run(4, async (fixture) => {
    const { sim, kafka } = fixture;
    const machines = [sim.node("one"), sim.node("two")];
    const instances: (KafkaStreams | undefined)[] = [];
    const deploy = async (at: number, version: keyof typeof versions, options = {}) => {
      await instances[at]?.close();
      instances[at] = await start(fixture, version, { machine: machines[at]!, options });
      await sim.clock.after(3_000);
    };

    const stop = new AbortController();
    const sending = (async () => {
      await using producer = kafka.producer();
      let count = 0;
      for (; !stop.signal.aborted; count += 1) {
        await producer.send(words.map((word) => ({ topic: "t", key: `${count}`, value: word })));
        await sim.clock.after(250);
      }
      return count;
    })();

    for (const at of [0, 1]) await deploy(at, "d4d18da5");
    for (const at of [0, 1])
      await deploy(at, "d4d18da5", { consumer: { isolationLevel: "read_committed" } });
    await deploy(0, "current");

    // The old instance takes over from a killed one, whose transaction is still open.
    await deploy(0, "current", { commitIntervalMs: 20_000 });
    machines[0] = machines[0]!.kill();
    instances[0] = undefined;
    await sim.clock.after(65_000);
    assert.equal(instances[1]!.tasks().length, 8);

    for (const at of [0, 1]) await deploy(at, "current");
    stop.abort();
    const count = await sending;
    await sim.clock.after(5_000);

    const latest = new Map((await fixture.results()).map((result) => [result[0], result]));
    assert.deepEqual(
      [...latest.values()].sort(),
      words.map((word) => `${word}=${count}`),
    );
  }));

test("the windows that a release without horizons has closed stay closed, also after a rollback", () =>
  StreamsFixture.run(1, async (fixture) => {
    const { clock } = fixture.sim;
    const originMs = Math.ceil(clock.nowMs() / 60_000) * 60_000;
    const machine = fixture.sim.node("one");
    const versionsInTurn = ["d4d18da5", "current", "d4d18da5", "current"] as const;

    for (const [turn, version] of versionsInTurn.entries()) {
      const { client, streams } = versions[version];
      const text = { key: client.serdes.string, value: client.serdes.string };
      const builder = new streams.StreamsBuilder();
      builder
        .stream(client.topic("t", text))
        .groupByKey()
        .windowedBy({ sizeMs: 60_000, graceMs: 0 })
        .count({ store: "counts" })
        .suppress({ until: "windowCloses" })
        .toStream(({ window }) => `${(window.start - originMs) / 60_000}`)
        .mapValues(String)
        .to(client.topic("out", text));

      // The first record belongs to the last window that the previous version has closed.
      const startMs = originMs + turn * 120_000;
      if (turn > 0) await fixture.send([["k", "late", startMs - 120_000]]);
      await using _ = await run(fixture, version, builder, { machine });
      await clock.after(startMs - clock.nowMs());
      await fixture.send([["k", "punctual"]]);
      await clock.after(60_000);
      await fixture.send([["k", "closing"]]);
    }
    assert.deepEqual(
      await fixture.results(),
      [0, 1, 2, 3, 4, 5, 6].map((window) => `${window}=1`),
    );
  }));
