import assert from "node:assert/strict";
import { test } from "node:test";
import type { CallbackSend, Producer } from "@naru/client/tools";
import type { WarningOwner } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { CommandRig, type CommandResult } from "../command.fixture.ts";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { RecordSender } from "./record-sender.ts";

const COPY = "produce t --input-format json";
const PARTITION = { topic: "t", partition: 0 };
const producer = { metrics: () => ({ "buffer-total-bytes": 1_000 }) } as unknown as Producer;
const VALUES = Array.from({ length: 300 }, (_, index) => String(index + 1).padEnd(10_000));

function reporters(io: Io): { warnings: WarningOwner } {
  return { warnings: { logger: { warn: (line: string) => io.err(line) } } };
}

/** Starts a broker, and creates the file `large` with 3 MB of JSON lines. */
async function withLargeFile(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  await rig.line("topic create t");
  rig.fileChunkBytes = 65_536;
  rig.files.set("large", VALUES.map((value) => `{"value":"${value}"}\n`).join(""));
  return rig;
}

/** A quota stands in for a slow link. The large file takes five minutes. */
async function throttle(rig: CommandRig): Promise<void> {
  const { code } = await rig.kafkaTool(
    "kafka-configs",
    "--bootstrap-server localhost:9092 --alter --add-config producer_byte_rate=10000 " +
      "--entity-type clients --entity-default",
  );
  assert.equal(code, 0);
}

async function timed(rig: CommandRig, line: string): Promise<CommandResult & { ms: number }> {
  const startMs = rig.sim.clock.monotonicMs();
  const result = await rig.line(line);
  return { ...result, ms: rig.sim.clock.monotonicMs() - startMs };
}

/** Returns the line numbers that the topic's records contain. */
async function writtenLines(rig: CommandRig): Promise<number[]> {
  rig.stop = new AbortController();
  const { out } = await rig.line("consume t --from-beginning --exit-at-end");
  return Array.from(out.matchAll(/\d+/g), Number);
}

function firstLines(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

for (const format of ["text", "json"]) {
  const command = `produce t --input-format ${format} --file large --command-config config`;

  test(`a signal ends the wait for an unreachable broker, with ${format} input`, async () => {
    const rig = await withLargeFile();
    rig.files.set("config", "buffer.memory=100000");
    rig.sim.clock.schedule(1_000, () => rig.stop.abort());

    const { code, err, ms } = await timed(rig, `${command} --bootstrap-server localhost:1`);

    assert.equal(code, 1);
    assert.match(err, /Line 1 is the first that failed/);
    assert.doesNotMatch(err, /lines after it were not written/);
    assert.ok(ms < 32_000, `${ms} ms`);
  });

  test(`a signal during backpressure names the line to resume from, with ${format} input`, async () => {
    const rig = await withLargeFile();
    await throttle(rig);
    rig.files.set("config", "buffer.memory=70000");
    rig.sim.clock.schedule(20_000, () => rig.stop.abort());

    const { code, err } = await rig.line(command);

    const [, line] = /Line (\d+) and the lines after it were not written/.exec(err) ?? [];
    assert.equal(code, 1);
    assert.ok(Number(line) > 1, err);
    assert.deepEqual(await writtenLines(rig), firstLines(Number(line) - 1));
  });
}

test("a signal does not turn a part of a text line into a record", async () => {
  const rig = await withLargeFile();
  await throttle(rig);
  rig.files.set("config", "buffer.memory=70000");
  rig.sim.clock.schedule(20_000, () => rig.stop.abort());

  await rig.line("produce t --file large --command-config config");

  rig.stop = new AbortController();
  const { out } = await rig.line("consume t --from-beginning --exit-at-end");
  assert.deepEqual(
    new Set(
      out
        .trimEnd()
        .split("\n")
        .map((line) => line.at(-1)),
    ),
    new Set(["}"]),
  );
});

test("a signal does not end the wait at the maximum number of records in flight", async () => {
  const { clock } = simulatedRuntime({ seed: 7 });
  const io = { err: () => {} } as unknown as Io;
  const send: CallbackSend = (_, call) =>
    void clock.schedule(5_000, () => call.delivered(0, PARTITION, 0, -1));
  const progress = new Progress(io, clock, "Wrote");
  const stop = AbortSignal.abort();
  const sender = new RecordSender(producer, {
    send,
    progress,
    ...reporters(io),
    clock,
    stop,
    isCopy: false,
  });

  while (!sender.isFull) sender.send({ topic: "t", value: "" }, 1);
  const deliveredCount = sender.waitForCapacity().then(() => progress.records);
  await clock.advance(5_000);

  assert.ok((await deliveredCount) >= 25_000);
});

test("buffer.memory=0 fails instead of waiting forever", async () => {
  const rig = await CommandRig.start();
  rig.files.set("config", "buffer.memory=0");

  const { code, err } = await rig.line("produce t --command-config config", "a\nb\n");

  assert.equal(code, 1);
  assert.match(err, /expected at most 0 \(buffer\.memory\)/);
});

test("a transactional.id fails the first line, because the command has no transaction", async () => {
  const rig = await CommandRig.start();
  rig.files.set("config", "transactional.id=a");

  const { code, err } = await rig.line("produce t --command-config config", "a\n");

  assert.equal(code, 1);
  assert.match(err, /has a transactionalId.*\nLine 1 is the first that failed/);
});

test("a copy that takes longer than the delivery timeout is complete and in order", async () => {
  const rig = await withLargeFile();
  await throttle(rig);

  const { code, err, ms } = await timed(rig, `${COPY} --file large`);

  assert.deepEqual({ code, err }, { code: 0, err: "" });
  assert.ok(ms > 120_000, `${ms} ms`);
  assert.deepEqual(await writtenLines(rig), firstLines(VALUES.length));
});

test("a copy does not wait for a long linger", async () => {
  const rig = await withLargeFile();

  const { code, ms } = await timed(
    rig,
    `${COPY} --file large --linger-ms 60000 --batch-size 900000`,
  );

  assert.equal(code, 0);
  assert.ok(ms < 1_000, `${ms} ms`);
});

test("a copy to an unreachable broker fails after max.block.ms", async () => {
  const rig = await withLargeFile();

  const { code, ms } = await timed(rig, `${COPY} --file large --bootstrap-server localhost:1`);

  assert.equal(code, 1);
  assert.ok(ms < 61_000, `${ms} ms`);
});

// A broker responds to a duplicate batch with that batch's largest timestamp. The producer is
// scripted to return it. The current time is 1,000 ms after `startMs`.
for (const [name, sent, returned, warningCount] of [
  ["the largest of a retried batch", [5, 9], 9, 0],
  ["the default of another record in a retried batch", [5, undefined], 1_000, 0],
  ["above all sent timestamps", [5, 9], 1_000, 1],
  ["below the record's own", [5, 9_000], 1_000, 1],
] as const) {
  test(`a returned timestamp that is ${name} causes ${warningCount} warnings`, async () => {
    const { clock } = simulatedRuntime({ seed: 7 });
    const startMs = clock.nowMs() - 1_000;
    const warnings: string[] = [];
    const io = { err: (line: string) => void warnings.push(line) } as Io;
    const send: CallbackSend = (_, call) =>
      void clock.schedule(1, () => call.delivered(0, PARTITION, 0, startMs + returned));
    const progress = new Progress(io, clock, "Wrote");
    const stop = new AbortController().signal;
    const sender = new RecordSender(producer, {
      send,
      progress,
      ...reporters(io),
      clock,
      stop,
      isCopy: true,
    });

    for (const ms of sent) sender.send({ topic: "t", value: "", timestamp: ms && startMs + ms }, 1);
    await clock.advance(1);

    assert.deepEqual([progress.records, warnings.length], [2, warningCount]);
  });
}
