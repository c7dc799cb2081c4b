// Follows the manual's recovery from a record with a future timestamp.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, serdes, topic } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder, type Consumed } from "@naru/streams";
import { CommandRig } from "../command.fixture.ts";

const MINUTE = 60_000;
const visits = topic("visits", { key: serdes.string, value: serdes.string });

function countVisits(consumed: Consumed<string, string> = {}): StreamsBuilder {
  const builder = new StreamsBuilder();
  const grouped = builder.stream(visits, consumed).groupByKey();
  grouped.windowedBy({ sizeMs: MINUTE, graceMs: 0 }).count({ store: "counts" });
  return builder;
}

async function start() {
  const rig = await CommandRig.start();
  await rig.line("topic create visits --partitions 1");
  const { sim } = rig;
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
  const kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: sim, logger });

  /** Sends records with these offsets from the clock, and returns the application's warnings. */
  const run = (builder: StreamsBuilder, offsetsMs: number[]) =>
    sim.run(async () => {
      await using producer = kafka.producer();
      for (const offsetMs of offsetsMs) {
        const timestamp = Math.round(sim.clock.nowMs() + offsetMs);
        await producer.send({ topic: visits, key: "a", value: "/", timestamp });
      }

      await using streams = new KafkaStreams(kafka, builder, { applicationId: "app" });
      await streams.start();
      await sim.clock.after(2_000);
      const metrics = streams.metrics();
      const log = warnings.splice(0).join();
      return {
        processed: metrics["process-total"],
        dropped: metrics["dropped-records-total"],
        log,
      };
    });
  return { rig, run };
}

test("a future timestamp is named after a restart, until a reset with an extractor", async () => {
  const { rig, run } = await start();
  for (const offsetsMs of [[0, 50 * MINUTE, 0], [0]]) {
    const { dropped, log } = await run(countVisits(), offsetsMs);
    assert.equal(dropped, 1);
    assert.match(log, /stream time is \d{4} s ahead of the clock/);
    assert.doesNotMatch(log, /graceMs/);
  }

  const corrected = countVisits({
    timestampExtractor: ({ timestamp }, partitionTime) =>
      timestamp > rig.sim.clock.nowMs() + MINUTE ? partitionTime : timestamp,
  });
  assert.equal((await run(corrected, [0])).dropped, 1, "the extractor alone is too late");

  assert.equal((await rig.line("streams reset app")).code, 0);
  assert.deepEqual(await run(corrected, [50 * MINUTE, 0]), { processed: 7, dropped: 0, log: "" });
});

test("a late record names graceMs although stream time is slightly ahead of the clock", async () => {
  const { run } = await start();
  const { log } = await run(countVisits(), [30_000, -5 * MINUTE]);
  assert.match(log, /its window is closed \(graceMs\)$/);
});

test("a join reports the records that a future timestamp keeps out of its store", async () => {
  const { rig, run } = await start();
  await rig.line("topic create orders --partitions 1");
  const builder = new StreamsBuilder();
  const orders = builder.stream(topic("orders", { key: serdes.string, value: serdes.string }));
  builder.stream(visits).join(orders, (visit) => visit, { withinMs: MINUTE, graceMs: 0 });

  assert.equal((await run(builder, [0, -5 * MINUTE])).log, "");
  assert.match((await run(builder, [50 * MINUTE, 0])).log, /ahead of the clock/);
});
