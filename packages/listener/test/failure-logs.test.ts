import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners, type ListenerOptions } from "@naru/listener";
import { silentLogger, type Clock } from "@naru/runtime";

const RECORD_COUNT = 200;

/** Runs a listener on records without keys for 90 s. Returns its log and its failure count. */
async function run(options: ListenerOptions, handler: (message: unknown, clock: Clock) => unknown) {
  const result = { lines: [] as string[], failureCount: 0 };
  await withSimulatedBroker(1, async (sim, operator) => {
    const log = (line: string): void => void result.lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    const kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: sim.node("app"),
      logger,
    });
    const consumer = { autoOffsetReset: "earliest" } as const;
    const all = { groupId: "g", ordering: "key", concurrency: 100, consumer, ...options } as const;
    const listener = new KafkaListeners(kafka).listen("t", all, (message) =>
      handler(message, sim.clock),
    );
    listener.on("failed", () => (result.failureCount += 1));

    const values = Array.from({ length: RECORD_COUNT }, (_, index) => String(index));
    await operator.producer().send(values.map((value) => ({ topic: "t", value })));
    await listener.start();
    await sim.clock.after(90_000);
    await listener.stop();
  });
  return result;
}

/** Returns how many messages the lines with this text stand for. */
function countOf(lines: readonly string[], text: string): number {
  return lines
    .filter((line) => line.includes(text))
    .reduce((sum, line) => sum + Number(/^listener: (\d+) similar/.exec(line)?.[1] ?? 1), 0);
}

const failAll = (): never => assert.fail(new Error("the database is down"));

test("an outage logs 20 failures a minute and a summary, and emits every event", async () => {
  const { lines, failureCount } = await run({}, failAll);

  assert.equal(lines.length, 2 * 21);
  assert.equal(countOf(lines, "will be retried"), failureCount);
  assert.equal(
    lines[0]!.split("\n")[0],
    "listener: t-0 at offset 0 failed and will be retried in 100 ms: the database is down (listener g)",
  );
  assert.match(lines[20]!, /^listener: 1980 similar messages were omitted in the last minute. The/);
});

test("an error with another message is logged during an outage", async () => {
  const { lines } = await run({}, (message) =>
    message === "150" ? assert.fail(new Error("no such order")) : failAll(),
  );

  assert.match(lines[20]!, /offset 150 failed .* 100 ms: no such order/);
});

test("errors that differ in IDs or quote their records do not flood the log", async () => {
  const withId = await run({}, (id) => assert.fail(new Error(`order a${String(id)}f is locked`)));
  const quoting = await run({}, (id) =>
    assert.fail(id === "150" ? new TypeError("a bug") : new Error("x".repeat(Number(id) + 1))),
  );

  assert.equal(withId.lines.length, 2 * 21);
  assert.ok(quoting.lines.length < 300, `${quoting.lines.length} lines for 2,200 failures`);
  assert.equal(countOf(quoting.lines, "a bug"), 11);
});

for (const [text, options] of [
  ["was sent to dead-letter topic t-dlt", { retry: { attempts: 3 } }],
  ["was sent to dead-letter topic", { retryableTopic: { attempts: 3 } }],
] as const) {
  test(`every record that ${text} is logged`, async () => {
    const { lines } = await run(options, failAll);

    assert.equal(lines.filter((line) => line.includes(text)).length, RECORD_COUNT);
    assert.equal(lines.length, RECORD_COUNT + 21);
    assert.equal(countOf(lines, "will be retried"), 2 * RECORD_COUNT);
  });
}

test("a batch that throws is logged, and blames none of its records", async () => {
  const { lines, failureCount } = await run(
    { batch: true, concurrency: 1 },
    async (messages, clock) => {
      await clock.after(20);
      if ((messages as string[]).length > 1) throw new Error("deadlock");
    },
  );

  assert.equal(failureCount, 0);
  assert.match(
    lines[0]!,
    /a batch of \d+ records of t failed, and will be retried in smaller batches/,
  );
  assert.doesNotMatch(lines.join(), /at offset/);
});

test("stuck records and failures of a dltHandler are summarized", async () => {
  const options = { retryableTopic: { attempts: 1 }, dltHandler: failAll, stuckAfterMs: 50_000 };
  const { lines } = await run(options, failAll);

  assert.equal(countOf(lines, "is still being processed"), RECORD_COUNT);
  assert.equal(lines.length, RECORD_COUNT + 21 + 2 * 21);
});
