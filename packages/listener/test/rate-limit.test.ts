import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { Hold, KafkaListeners } from "@naru/listener";
import { keysOf, LISTENER_KINDS, LoggedService } from "./logged-service.fixture.ts";

const rateLimit = { calls: 10, perMs: 1_000 };

function shortestGapMs(timesMs: readonly number[], distance = 1): number {
  return Math.min(...timesMs.slice(distance).map((timeMs, at) => timeMs - timesMs[at]!));
}

function callsPerSecond(timesMs: readonly number[]): number {
  return (1_000 * (timesMs.length - 1)) / (timesMs.at(-1)! - timesMs[0]!);
}

test("3,000 emails pass a provider that takes 10 a second with no 429, at 95 % of its rate", () =>
  LoggedService.run(async (service) => {
    const acceptedMs: number[] = [];
    let rejectedCount = 0;
    for (const partition of [0, 1, 2]) await service.send(keysOf(1_000), partition);

    const options = { ordering: "key", concurrency: 20, rateLimit, retryableTopic: {} };
    await service.listen(options, async (key) => {
      await service.sleep(5 + ((Number(key) * 7) % 15));
      if (service.nowMs - (acceptedMs.at(-10) ?? -Infinity) < 1_000) rejectedCount += 1;
      else acceptedMs.push(service.nowMs);
      await service.sleep(300);
    });
    await service.sleep(320_000);

    assert.deepEqual([acceptedMs.length, rejectedCount, service.lines], [3_000, 0, []]);
    assert.ok(callsPerSecond(acceptedMs) >= 9.5, `${callsPerSecond(acceptedMs)} a second`);
  }, 3));

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, calls and their retries keep to the limit, also after an idle time`, () =>
    LoggedService.run(async (service) => {
      const callsMs: number[] = [];
      const failed = new Set<string>();
      const done = new Set<string>();
      const consumer = { maxPollRecords: 2 };
      await service.listen({ concurrency: 4, ...options, rateLimit, consumer }, (input) => {
        callsMs.push(service.nowMs);
        const keys: string[] = [input].flat();
        const failing = keys.find((key) => key.endsWith("3") && !failed.has(key));
        if (failing !== undefined) throw new Error(String(failed.add(failing).size));
        for (const key of keys) done.add(key);
      });

      for (const round of ["a", "b"]) {
        const keys = (partition: number) => keysOf(20, (at) => `${round}-${partition}-${at}`);
        await Promise.all([0, 1, 2].map((partition) => service.send(keys(partition), partition)));
        await service.sleep(15_000);
      }

      assert.deepEqual([done.size, failed.size], [120, 12]);
      assert.ok(shortestGapMs(callsMs, 10) >= 999.999, `${shortestGapMs(callsMs, 10)} ms`);
      assert.ok(shortestGapMs(callsMs) >= 80, `${shortestGapMs(callsMs)} ms`);
    }, 3));
}

for (const groupType of ["consumer", "share"]) {
  for (const calls of [1, 10, 200]) {
    test(`a ${groupType} group reaches 95 % of ${calls} calls a second`, () =>
      LoggedService.run(async (service) => {
        const callsMs: number[] = [];
        const options = { groupType, ordering: "none", concurrency: 20 };
        await service.listen({ ...options, rateLimit: { calls, perMs: 1_000 } }, () => {
          callsMs.push(service.nowMs);
        });
        await service.send(keysOf(5 * calls));
        await service.sleep(8_000);

        assert.equal(callsMs.length, 5 * calls);
        assert.ok(callsPerSecond(callsMs) >= 0.95 * calls, `${callsPerSecond(callsMs)} a second`);
      }));
  }

  test(`records that the limit holds back use no slot and delay no ${groupType} group`, () =>
    LoggedService.run(async (service) => {
      const calls: string[] = [];
      const consumer = groupType === "share" ? {} : { heartbeatIntervalMs: 100 };
      const options = { groupType, concurrency: 5, consumer };
      const slow = { ...options, rateLimit: { calls: 1, perMs: 600_000 } };
      const first = await service.listen(slow, (key) => void calls.push(key));
      await service.send(keysOf(50));
      await service.sleep(400_000);
      assert.deepEqual([calls, first.state().runningHandlers], [["0"], 0]);

      const joinMs = service.nowMs;
      await service.listen(options, (key, { deliveryCount = 1 }) => {
        calls.push(deliveryCount === 1 ? key : "redelivered");
      });
      await first.stop();
      assert.ok(service.nowMs - joinMs < 2_000);

      await service.sleep(10_000);
      assert.deepEqual([calls, service.lines], [keysOf(50), []]);
    }));
}

test("records that wait in a retry topic, and the dltHandler, use none of the calls", () =>
  LoggedService.run(async (service) => {
    const callsMs: number[] = [];
    let deadCount = 0;
    const retryableTopic = { attempts: 2, backoff: { delay: 2_000 } };
    const dltHandler = () => void (deadCount += 1);
    await service.listen({ ordering: "none", rateLimit, retryableTopic, dltHandler }, () => {
      throw new Error(String(callsMs.push(service.nowMs)));
    });
    await service.send(keysOf(100));
    await service.sleep(25_000);

    assert.deepEqual([callsMs.length, deadCount], [200, 100]);
    assert.ok(callsPerSecond(callsMs.slice(0, 170)) >= 9.5);
  }));

test("failing records leave a quarter of the calls to the others", () =>
  LoggedService.run(async (service) => {
    let doneCount = 0;
    await service.listen({ ordering: "key", concurrency: 8, rateLimit }, (key) => {
      if (Number(key) < 20) throw new Hold("later", { delayMs: 100 });
      doneCount += 1;
    });
    await service.send(keysOf(70));
    await service.sleep(30_000);
    assert.equal(doneCount, 50);
  }));

test("a backlog behind the limit is no stall, and its keys keep their order unisolated", () =>
  LoggedService.run(async (service) => {
    const offsets: number[] = [];
    await service.send(keysOf(2_000, (at) => String(at % 10 === 0 ? at : "hot")));
    const options = { ordering: "key", concurrency: 8, rateLimit, maxBufferedBytes: 100_000 };
    const listener = await service.listen(options, (_, { offset }) => void offsets.push(offset));
    await service.sleep(210_000);

    assert.deepEqual(offsets, keysOf(2_000).map(Number));
    assert.deepEqual([service.lines, listener.state().rereadBytes], [[], 0]);
  }));

test("held records that wait for their turn are not stuck", () =>
  LoggedService.run(async (service) => {
    const options = { ordering: "key", concurrency: 4, rateLimit, stuckAfterMs: 2_000 };
    const endMs = service.nowMs + 15_000;
    let doneCount = 0;
    await service.listen(options, () => {
      if (service.nowMs < endMs) throw new Hold("quota", { delayMs: endMs - service.nowMs });
      doneCount += 1;
    });
    await service.send(keysOf(100));
    await service.sleep(30_000);
    assert.deepEqual([doneCount, service.lines], [100, []]);
  }));

test("calls that have waited for a serde do not start together", () =>
  LoggedService.run(async (service) => {
    const callsMs: number[] = [];
    let schema: Promise<void> | undefined;
    const deserialize = () => (schema ??= service.sleep(1_500));
    const typed = topic("t", { value: { ...serdes.string, async: true, deserialize } as never });

    await service.send(keysOf(100));
    await using listeners = new KafkaListeners(service.kafka);
    const options = { groupId: "g", ordering: "none", concurrency: 20, rateLimit } as const;
    const listener = listeners.listen(typed, options, () => void callsMs.push(service.nowMs));
    await listeners.start();
    await service.sleep(8_000);
    assert.equal(listener.state().runningHandlers, 0);

    await service.sleep(5_000);
    assert.equal(callsMs.length, 100);
    assert.ok(shortestGapMs(callsMs, 10) >= 999.999);
  }));

for (const options of [{}, { transactional: true }]) {
  test(`a held batch returns in halves under a limit, with ${JSON.stringify(options)}`, () =>
    LoggedService.run(async (service) => {
      const calls: string[] = [];
      await service.send(keysOf(40));
      await service.listen({ ...options, batch: true, rateLimit }, (keys, { records }) => {
        if (calls.push(`${keys[0]}+${keys.length} in ${records[0]!.attempt}`) <= 2)
          throw new Hold("rate limit", { delayMs: 1_000 });
      });
      await service.sleep(10_000);

      assert.deepEqual(calls, ["0+40 in 1", "0+20 in 2", "0+10 in 3", "10+10 in 3", "20+20 in 2"]);
    }));
}

test("an incomplete or invalid limit is rejected", () =>
  LoggedService.run(async (service) => {
    const listen = (limit: unknown) => service.listen({ rateLimit: limit }, () => {});
    await assert.rejects(listen({ calls: 10 }), /rateLimit needs both calls and perMs/);
    await assert.rejects(listen({ calls: 0, perMs: 1_000 }), /calls is 0/);
    await assert.rejects(listen(10), /rateLimit is 10/);
  }));
