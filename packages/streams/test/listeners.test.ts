import assert from "node:assert/strict";
import { test } from "node:test";
import type { TopicPartition } from "@naru/client";
import { StreamsBuilder, type KafkaStreams } from "@naru/streams";
import { atLeastOnce, countTopology, input, output, StreamsFixture } from "./test-cluster.ts";

/** Records the states, and marks a change whose old state is not the previous new state. */
function statesOf(streams: KafkaStreams): string[] {
  const states = ["CREATED"];
  streams.setStateListener((state, old) => states.push(old === states.at(-1) ? state : "gap"));
  return states;
}

function restoresOf(streams: KafkaStreams, onStart = (): unknown => undefined): string[] {
  const events: string[] = [];
  const record =
    (event: string) =>
    ({ topic, partition }: TopicPartition, ...rest: (string | number)[]) => {
      events.push([event, `${topic}-${partition}`, ...rest].join(" "));
      if (event === "start") onStart();
    };
  streams.setGlobalStateRestoreListener({
    onRestoreStart: record("start"),
    onBatchRestored: record("batch"),
    onRestoreEnd: record("end"),
    onRestoreSuspended: record("suspended"),
  });
  return events;
}

test("the state listener receives the start, a rebalance and the shutdown", () =>
  StreamsFixture.run(2, async (fixture) => {
    const { builder } = countTopology();
    const streams = fixture.create(builder);
    const states = statesOf(streams);
    await streams.start();
    assert.equal(states.join(), "CREATED,REBALANCING,RUNNING");
    assert.throws(() => statesOf(streams), /before start/);
    assert.throws(() => restoresOf(streams), /before start/);

    await fixture.start(builder, {}, "two");
    await streams.close();
    assert.equal(states.slice(3).join(), "REBALANCING,RUNNING,PENDING_SHUTDOWN,NOT_RUNNING");

    const unstarted = fixture.create(builder);
    const ofUnstarted = statesOf(unstarted);
    await unstarted.close();
    assert.equal(ofUnstarted.join(), "CREATED,PENDING_SHUTDOWN,NOT_RUNNING");
  }));

test("the state listener receives a failure, and its own errors are only logged", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    builder.stream(input).foreach(() => assert.fail());
    const streams = fixture.create(builder);
    streams.setStateListener((state) => Promise.reject(new Error(state)));
    await streams.start();
    await Promise.all([assert.rejects(streams.ended), fixture.send([["a", "1"]])]);

    assert.equal(
      fixture.warnings
        .map((text) => text.split("\n")[0])
        .join()
        .replaceAll("streams: the state listener failed: ", ""),
      "REBALANCING,RUNNING,PENDING_ERROR,ERROR",
    );
  }));

test("the restore listener receives empty, complete and suspended restores", () =>
  StreamsFixture.run(1, async (fixture) => {
    const { builder } = countTopology();
    const store = "app-counts-changelog-0 counts";
    const first = fixture.create(builder, atLeastOnce);
    const empty = restoresOf(first);
    await first.start();
    await fixture.send(["x", "y", "z"].map((value) => ["a", value]));
    await first.close();
    assert.deepEqual(empty, [`start ${store} 0 0`, `end ${store} 0`]);

    const second = fixture.create(builder, atLeastOnce, "two");
    const suspended = restoresOf(second, () => second.close());
    await assert.rejects(second.start(), { code: "NOT_RUNNING" });
    assert.deepEqual(suspended, [`start ${store} 0 3`, `suspended ${store} 0`]);

    const third = fixture.create(builder, atLeastOnce, "three");
    const complete = restoresOf(third);
    await third.start();
    assert.deepEqual(complete, [`start ${store} 0 3`, `batch ${store} 2 3`, `end ${store} 3`]);
  }));

test("a global table reports its restore but no later updates, and lists its own instance", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const rows = builder.globalTable(input, { store: "rows" });
    await fixture.send([["a", "1"]]);
    const streams = fixture.create(builder, { applicationServer: "[::1]:80" });
    const events = restoresOf(streams);
    await streams.start();
    await fixture.send([["b", "1"]]);

    assert.deepEqual(events, ["start t-0 rows 0 1", "batch t-0 rows 0 1", "end t-0 rows 1"]);
    assert.deepEqual(streams.streamsMetadataForStore(rows)[0]!.hostInfo, { host: "::1", port: 80 });
  }));

test("the list of instances includes those without tasks, and follows the group", () =>
  StreamsFixture.run(1, async (fixture) => {
    const builder = new StreamsBuilder();
    const rows = builder.table(input, { store: "rows" });
    builder.globalTable(output, { store: "all" });
    const first = await fixture.start(builder, { applicationServer: "one:1" });
    await fixture.start(builder, { applicationServer: "two:2" }, "two");
    const unnamed = await fixture.start(builder, {}, "three");
    const listed = (): string[] =>
      unnamed
        .metadataForAllStreamsClients()
        .map((each) => `${each.applicationServer} ${each.stateStoreNames.join()}`);

    assert.deepEqual(listed(), ["one:1 rows,all", "two:2 all"]);
    assert.deepEqual(unnamed.streamsMetadataForStore(rows), [
      {
        applicationServer: "one:1",
        hostInfo: { host: "one", port: 1 },
        stateStoreNames: ["rows", "all"],
        topicPartitions: [{ topic: "t", partition: 0 }],
      },
    ]);

    await first.close();
    await fixture.sim.clock.after(5_000);
    assert.equal(listed().length, 1);
    assert.throws(() => first.metadataForAllStreamsClients(), { code: "NOT_RUNNING" });
  }));
