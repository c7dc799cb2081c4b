import assert from "node:assert/strict";
import { test } from "node:test";
import { KafkaListeners } from "@naru/listener";
import { keysOf, LISTENER_KINDS, LoggedService } from "./logged-service.fixture.ts";

const delayMs = 60_000;

const wallMs = (service: LoggedService): number => service.kafka.runtime.clock.nowMs();

async function committedOffset(service: LoggedService): Promise<number | undefined> {
  const [committed] = await service.operator.admin().listConsumerGroupOffsets("g");
  return committed?.offset;
}

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  if ("groupType" in options) continue;

  test(`with ${kind}, records are delivered when they are due, and not committed before`, () =>
    LoggedService.run(async (service) => {
      const calls: { offset: number; lateMs: number }[] = [];
      const all = { ...options, delayMs, stuckAfterMs: 5_000, idleAfterMs: 20_000 };
      const listener = await service.listen(all, (_, input) => {
        for (const { offset, timestamp } of input.records ?? [input])
          calls.push({ offset, lateMs: wallMs(service) - timestamp - delayMs });
      });
      let idleCount = 0;
      listener.on("idle", () => (idleCount += 1));

      for (let step = 0; step < 4; step += 1)
        await service.send(keysOf(5)).then(() => service.sleep(10_000));
      await service.sleep(25_000);

      assert.deepEqual([calls.length, await committedOffset(service), idleCount], [5, 5, 0]);
      const { waitingRecords, stuckPartitions } = listener.state();
      assert.deepEqual([waitingRecords, stuckPartitions, listener.lag()[0]!.lag], [15, [], 15]);

      const stopMs = service.nowMs;
      await listener.stop();
      assert.ok(service.nowMs - stopMs < 1_000);
      await listener.start();
      await service.sleep(40_000);

      assert.deepEqual(
        calls.map(({ offset }) => offset),
        keysOf(20).map(Number),
      );
      for (const { lateMs } of calls) assert.ok(lateMs >= 0 && lateMs < 200, `${lateMs} ms late`);
      assert.deepEqual([await committedOffset(service), service.lines], [20, []]);
    }));
}

test("a backlog with future timestamps waits for delayMs once, and an old record does not wait", () =>
  LoggedService.run(async (service) => {
    const recordAt = (shiftMs: number) => ({
      topic: "t",
      value: "",
      timestamp: wallMs(service) + shiftMs,
    });
    const future = keysOf(2_000).map((key) => recordAt(key === "0" ? 10_000 : 1_800_000));
    await service.operator.producer().send([recordAt(-delayMs), ...future]);

    let callCount = 0;
    await service.listen({ delayMs, maxBufferedBytes: 100_000 }, () => void (callCount += 1));
    await service.sleep(delayMs - 1_000);
    assert.equal(callCount, 1);

    await service.sleep(2_000);
    assert.equal(callCount, 2_001);
  }));

test("a future timestamp beyond the buffer delays the records behind it only briefly", () =>
  LoggedService.run(async (service) => {
    let [count, lateMsMax] = [0, 0];
    await service.listen({ delayMs, maxBufferedBytes: 100_000 }, (value) => {
      count += 1;
      lateMsMax = Math.max(lateMsMax, wallMs(service) - Number(value) - delayMs);
    });

    await using producer = service.operator.producer();
    for (let second = 0; second < 100; second += 1) {
      const value = String(wallMs(service)).padEnd(2_000);
      const timestamp = wallMs(service) + (second === 80 ? 3_600_000 : 0);
      await producer.send(keysOf(10).map(() => ({ topic: "t", value, timestamp })));
      await service.sleep(1_000);
    }
    await service.sleep(2 * delayMs);

    assert.equal(count, 1_000);
    assert.ok(lateMsMax < 5_000, `${lateMsMax} ms late`);
  }));

test("a retry topic does not add the delay again", () =>
  LoggedService.run(async (service) => {
    const callsMs: number[] = [];
    await service.listen({ delayMs, retryableTopic: {} }, () => {
      if (callsMs.push(service.nowMs) === 1) throw new Error("busy");
    });
    await service.send(["a"]);
    await service.sleep(delayMs + 5_000);
    assert.equal(callsMs.length, 2);
  }));

for (const batch of [true, { maxRecords: 100, maxWaitMs: 1_000 }]) {
  test(`records that become due one by one share calls, with batch: ${JSON.stringify(batch)}`, () =>
    LoggedService.run(async (service) => {
      const sizes: number[] = [];
      const startMs = wallMs(service);
      const records = keysOf(1_000).map((value, at) => {
        return { topic: "t", value, timestamp: startMs - 10_000 + 10 * at };
      });
      await service.operator.producer().send(records);

      await service.listen({ batch, delayMs, maxBufferedBytes: 400_000 }, async ({ length }) => {
        sizes.push(length);
        await service.sleep(batch === true ? 1_000 : 0);
      });
      await service.sleep(delayMs + 3_000);

      assert.equal(
        sizes.reduce((sum, size) => sum + size),
        1_000,
      );
      assert.ok(sizes.length <= 12, sizes.join());
    }));
}

test("a buffer of delayed records is no stall, and no key is isolated for it", () =>
  LoggedService.run(async (service) => {
    const options = { ordering: "key", concurrency: 8, delayMs: 600_000, maxBufferedBytes: 50_000 };
    const listener = await service.listen(options, () => {});
    await service.send(keysOf(1_000, (at) => String(at % 3)));
    await service.sleep(300_000);

    const { limitedPartitions, isolatedKeys, waitingRecords } = listener.state();
    assert.deepEqual([limitedPartitions, isolatedKeys, service.lines], [[], 0, []]);
    assert.ok(waitingRecords! > 0 && waitingRecords! < 100);
  }));

test("a delay that reaches the topic's retention gets a warning", () =>
  LoggedService.run(async (service) => {
    const weekMs = 7 * 86_400_000;
    const topic = { name: "week", configs: { "retention.ms": String(weekMs) } };
    await service.operator.admin().createTopic(topic);
    await using listeners = new KafkaListeners(service.kafka);
    listeners.listen(["t", "week"], { groupId: "shorter", delayMs: weekMs - 1 }, () => {});
    listeners.listen(["t", "week"], { groupId: "g", delayMs: weekMs }, () => {});
    await listeners.start();
    await service.sleep(1_000);

    assert.equal(service.lines.length, 1);
    assert.match(service.lines[0]!, /week can delete records before they are due.*retention\.ms/);
  }));

test("a listener without a consumer group rejects delayMs", () =>
  LoggedService.run(async (service) => {
    const listen = (options: object) => () =>
      new KafkaListeners(service.kafka).listen("t", { delayMs, ...options }, () => {});

    assert.throws(listen({}), /delayMs cannot be used: it requires a groupId/);
    assert.throws(listen({ groupId: "g", groupType: "share" }), /delayMs cannot be used with/);
    assert.throws(listen({ groupId: "g", delayMs: -1 }), /delayMs is -1/);
  }));
