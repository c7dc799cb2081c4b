// The listener publishes its waits and the monitor reads them. This package has both.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { Hold, KafkaListeners, type ListenerOptions, type ListenerRecord } from "@naru/listener";
import { startMonitor } from "@naru/monitor";
import { silentLogger, type Clock } from "@naru/runtime";

const MINUTE_MS = 60_000;
const DELAY_MS = 15 * MINUTE_MS;

type Handler = (record: ListenerRecord, clock: Clock) => unknown;

/** Sends records for 24 minutes, with a restart after 20. Returns the successive health states. */
async function healthsOf(options: ListenerOptions, handler: Handler): Promise<string[]> {
  const healths: string[] = [];
  await withSimulatedBroker(1, async (sim, kafka) => {
    const { clock } = sim;
    const bootstrapServers = `${BROKER}:9092`;
    await using app = new Kafka({
      bootstrapServers,
      runtime: sim.node("app"),
      logger: silentLogger,
    });
    const consumer = { fetchMaxWaitMs: 10_000 };
    const listener = new KafkaListeners(app).listen(
      "t",
      { groupId: "g", consumer, ...options } as never,
      (_, record) => handler(record, clock),
    );
    await listener.start();
    await using monitor = await startMonitor(kafka, { intervalMs: 20_000, logger: silentLogger });
    await using producer = kafka.producer();

    for (let step = 0; step < 24 * 6; step += 1) {
      await producer.send([0, 1, 2].map((at) => ({ topic: "t", key: `${step}-${at}`, value: "" })));
      await clock.after(10_000);
      if (step === 20 * 6) await listener.stop().then(() => listener.start());
      if (step > 2) healths.push(monitor.group("g")!.health);
    }
    await listener.stop({ timeoutMs: 1_000 });
  });
  return healths.filter((health, at) => health !== healths[at - 1]);
}

const remind: Handler = ({ timestamp }, clock) => {
  const delayMs = timestamp + DELAY_MS - clock.nowMs();
  if (delayMs > 0) throw new Hold("not due", { delayMs });
};

for (const options of [{}, { ordering: "key" }, { transactional: true }] as const) {
  test(`punctual reminders are healthy, with ${JSON.stringify(options)}`, async () => {
    assert.deepEqual(await healthsOf({ ...options, delayMs: DELAY_MS }, () => {}), ["ok"]);
    assert.deepEqual(await healthsOf(options, remind), ["ok"]);
  });
}

test("a reminder that fails when it is due stalls its group", async () => {
  assert.deepEqual(await healthsOf({ delayMs: DELAY_MS }, () => assert.fail()), [
    "ok",
    "behind",
    "stalled",
  ]);
});

test("a backlog that grows behind short holds is behind, also after a restart", async () => {
  const healths = await healthsOf({}, ({ attempt }) => {
    if (attempt === 1) throw new Hold("rate limit", { delayMs: 10_000 });
  });
  assert.deepEqual(healths, ["ok", "behind"]);
});

test("a provider that always responds with 429 is reported, also with key order", async () => {
  const healths = await healthsOf({ ordering: "key" }, () => {
    throw new Hold("rate limit", { delayMs: 30_000 });
  });
  assert.deepEqual(healths, ["ok", "behind"]);
});

test("a record that is held again and again is late only if others wait too", async () => {
  const holdFirst: Handler = ({ offset }) => {
    if (offset === 0) throw new Hold("not paid", { delayMs: 10_000 });
  };
  assert.deepEqual(await healthsOf({}, holdFirst), ["ok", "behind"]);
  assert.deepEqual(await healthsOf({ ordering: "key" }, holdFirst), ["ok"]);
});
