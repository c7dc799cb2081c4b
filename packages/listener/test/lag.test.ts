import assert from "node:assert/strict";
import { test } from "node:test";
import type { Listener } from "@naru/listener";
import { keysOf, LoggedService } from "./logged-service.fixture.ts";

const lagsOf = (listener: Listener): unknown[] => listener.lag().map(({ lag }) => lag);

for (const options of [{}, { ordering: "key", concurrency: 4 }, { batch: true }]) {
  test(`the lag counts from the first unfinished record, with ${JSON.stringify(options)}`, () =>
    LoggedService.run(async (service) => {
      let isLocked = true;
      const retry = { backoff: { delay: 100 } };
      const listener = await service.listen({ ...options, retry }, (keys) =>
        assert.ok(!isLocked || ![keys].flat().includes("3")),
      );
      await service.send(keysOf(10));
      await service.sleep(20_000);
      assert.deepEqual(listener.lag(), [
        { topic: "t", partition: 0, lag: 7 },
        { topic: "t", partition: 1, lag: 0 },
      ]);

      isLocked = false;
      await service.sleep(1_000);
      assert.deepEqual(lagsOf(listener), [0, 0]);

      await listener.stop();
      assert.deepEqual(listener.lag(), []);
    }, 2));
}

test("the lag includes the records of an isolated key that stay in the log", () =>
  LoggedService.run(async (service) => {
    await service.send(keysOf(1_000, (index) => (index > 0 && index < 900 ? "hot" : `${index}`)));
    const options = { ordering: "key", concurrency: 4, isolateHotKeys: true };
    const listener = await service.listen(
      { ...options, maxBufferedBytes: 100_000, consumer: { maxPollRecords: 10 } },
      (key) => assert.notEqual(key, "hot"),
    );
    await service.sleep(10_000);

    assert.deepEqual([listener.state().isolatedKeys, ...lagsOf(listener)], [1, 999]);
  }));

test("transaction markers and open transactions add no lag with read_committed", () =>
  LoggedService.run(async (service) => {
    const listener = await service.listen({ transactional: true }, () => {});
    await using producer = service.operator.producer({ transactionalId: "x" });
    await producer.transaction((transaction) => transaction.send({ topic: "t", value: "a" }));

    await producer.transaction(async (transaction) => {
      await transaction.send({ topic: "t", value: "b" });
      await service.sleep(20_000);
      assert.deepEqual(lagsOf(listener), [0]);
    });
  }));

test("the lag is unknown before the first fetch, and in a share group", () =>
  LoggedService.run(async (service) => {
    const member = await service.listen({}, () => {});
    assert.deepEqual(lagsOf(member), [undefined]);

    const sharing = await service.listen({ groupId: "s", groupType: "share" }, () => {});
    await service.send(["a"]);
    await service.sleep(10_000);
    assert.deepEqual(lagsOf(sharing), [undefined]);
  }));
