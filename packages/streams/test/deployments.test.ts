// Rolling restarts, and groups whose instances run different topologies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { topic } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { StreamsBuilder, type KStream } from "@naru/streams";
import { MemoryStorage } from "../src/state/storage.ts";
import { countTopology, input, output, StreamsFixture, text } from "./test-cluster.ts";

const REBALANCE_MS = 10_000;

/** Copies topics to the output. Each word is a sub-topology, and each letter is a topic. */
function copying(words: string): StreamsBuilder {
  const builder = new StreamsBuilder();
  for (const word of words.split(" ")) {
    Array.from(word, (name): KStream<string | null, string | null> =>
      builder.stream(topic(name, text)),
    )
      .reduce((all, stream) => all.merge(stream))
      .to(output);
  }
  return builder;
}

async function createTopics({ kafka }: StreamsFixture): Promise<void> {
  await kafka.admin().createTopics(Array.from("abc", (name) => ({ name, numPartitions: 2 })));
}

/** Writes to both partitions of each topic, and returns the topics of all output records. */
async function copied(fixture: StreamsFixture, topics: string): Promise<string> {
  await using producer = fixture.kafka.producer();
  for (const name of topics)
    await producer.send([0, 1].map((partition) => ({ topic: name, partition, value: name })));

  await fixture.sim.clock.after(REBALANCE_MS);
  return (await fixture.records(output.name))
    .map(({ value }) => String(value))
    .sort()
    .join("");
}

test(
  "in a rolling restart, each instance gets back the stateful tasks that it ran last",
  slow,
  () =>
    StreamsFixture.run(6, async (fixture) => {
      const start = (at: number) =>
        fixture.start(
          countTopology().builder,
          { openStorage: () => new MemoryStorage() },
          `pod-${at}`,
        );
      const all = await Promise.all([0, 1, 2].map(start));
      const placement = () =>
        all.map((each) =>
          each
            .tasks()
            .filter((id) => id.startsWith("1_"))
            .sort(),
        );
      const before = placement();

      for (const at of [0, 1, 2, 0]) {
        await all[at]!.close();
        await fixture.sim.clock.after(REBALANCE_MS);
        all[at] = await start(at);
        assert.deepEqual(placement(), before);
      }
      assert.deepEqual(fixture.warnings, []);
    }),
);

for (const [leader, follower] of [
  ["a", "ab"],
  ["ab", "a"],
  ["a", "b a"],
  ["b a", "a"],
  ["a b", "ab"],
  ["a b", "b a"],
] as const) {
  test(`topologies "${leader}" and "${follower}" together read every partition, and warn`, () =>
    StreamsFixture.run(1, async (fixture) => {
      await createTopics(fixture);
      await fixture.start(copying(leader));
      await fixture.start(copying(follower), {}, "two");

      assert.equal(await copied(fixture, "ab"), "aabb");
      assert.equal(fixture.warnings.length, 2);
      for (const warning of fixture.warnings)
        assert.match(warning, /only to instances that can run it/);
    }));
}

test("a topic that no instance can read is reported, and is read after the deployment", () =>
  StreamsFixture.run(1, async (fixture) => {
    await createTopics(fixture);
    const old = await Promise.all(
      ["one", "two"].map((name) => fixture.start(copying("ab"), {}, name)),
    );
    await fixture.start(copying("ac"), {}, "three");

    assert.equal(await copied(fixture, "abc"), "aabb");
    assert.match(fixture.warnings[0]!, /No instance can process all partitions of c,/);

    for (const each of old) await each.close();
    assert.equal(await copied(fixture, ""), "aabbcc");
  }));

test("a killed instance that restarts with another topology does not warn", () =>
  StreamsFixture.run(1, async (fixture) => {
    await createTopics(fixture);
    await fixture.start(copying("a"));
    fixture.kill();
    await fixture.start(copying("ab"));

    assert.deepEqual([await copied(fixture, "ab"), fixture.warnings], ["aabb", []]);
  }));

test("a query names the right server when the instances number their tasks differently", () =>
  StreamsFixture.run(1, async (fixture) => {
    await createTopics(fixture);
    const [old, renumbered] = [new StreamsBuilder(), copying("a")];
    old.table(input, { store: "rows" });
    const rows = renumbered.table(input, { store: "rows" });

    await fixture.start(old, { applicationServer: "one:80" });
    const canary = await fixture.start(renumbered, { applicationServer: "two:80" }, "two");

    await assert.rejects(canary.store(rows).get("k"), { applicationServer: "one:80" });
  }));
