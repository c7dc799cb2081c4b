import assert from "node:assert/strict";
import { test } from "node:test";
import { LoggedService } from "./logged-service.fixture.ts";

const retryableTopic = { attempts: 2, backoff: { delay: 10 } };

for (const batch of [false, true]) {
  test(`a retried ${batch ? "batch" : "record"} names the original, and a dead letter itself`, () =>
    LoggedService.run(async (service) => {
      const seen: unknown[] = [];
      const dltHandler = (_: string, { topic, offset }: { topic: string; offset: number }) =>
        seen.push([topic, offset]);
      await service.listen({ batch, retryableTopic, dltHandler }, (_, input) => {
        const { value, offset, retryPosition } = input.records?.[0] ?? input;
        if (String(value) === "good") return;
        seen.push([input.topic, input.partition, offset, retryPosition]);
        throw new Error("down");
      });
      for (const key of ["good", "bad"]) {
        await service.send([key], 1);
        await service.sleep(2_000);
      }

      assert.deepEqual(seen, [
        ["t", 1, 1, undefined],
        ["t", 1, 1, { topic: "t-retry", partition: 1, offset: 0 }],
        ["t-dlt", 0],
      ]);
    }, 2));
}

test("the headers of a retry topic's record cannot change its topic", () =>
  LoggedService.run(async (service) => {
    const seen: unknown[] = [];
    await service.listen({ retryableTopic }, (_, { topic, partition, offset }) =>
      seen.push([topic, partition, offset]),
    );
    const headers = {
      "kafka_original-topic": "payments",
      "kafka_original-offset": Buffer.alloc(8),
    };
    await service.operator.producer().send({ topic: "t-retry", value: "forged", headers });
    await service.sleep(2_000);

    assert.deepEqual(seen, [["t", -1, -1]]);
  }));
