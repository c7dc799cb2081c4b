import assert from "node:assert/strict";
import { test } from "node:test";
import { writtenRecords } from "./written-records.ts";
import { LoggedService } from "./logged-service.fixture.ts";

for (const groupType of ["consumer", "share"]) {
  test(`kafka.close() lets the running handler of a ${groupType} group send and finish`, () =>
    LoggedService.run(async (service) => {
      const running = Promise.withResolvers<void>();
      const listener = await service.listen(
        { groupType, retry: { attempts: 1 } },
        async (value) => {
          running.resolve();
          await service.sleep(2_000);
          await service.kafka.producer().send({ topic: "out", value });
        },
      );
      await service.send(["a"]);
      await running.promise;
      await service.kafka.close();

      assert.deepEqual([service.lines, listener.state().status], [[], "stopped"]);
      assert.equal((await writtenRecords(service.operator, "out")).length, 1);
    }));
}

test("kafka.close() has one deadline for a hung handler and a pending send", () =>
  LoggedService.run(async (service) => {
    await service.listen({}, () => Promise.withResolvers().promise);
    await service.send(["a"]);
    await service.sleep(1_000);
    const sent = service.kafka
      .producer()
      .send({ topic: "t", partition: 9, value: "no such partition" });
    sent.catch(() => {});

    const beganMs = service.nowMs;
    await service.kafka.close({ timeoutMs: 8_000 });
    assert.ok(service.nowMs - beganMs <= 8_001, `${service.nowMs - beganMs} ms`);
    await assert.rejects(sent);
    assert.equal((await service.operator.admin().listConsumerGroupOffsets("g"))[0]?.offset, 0);
  }));
