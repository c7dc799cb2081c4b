import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { codeOf, type ErrorName } from "@naru/protocol";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { scriptedController } from "../controller/scripted-controller.fixture.ts";
import { ProducerIds } from "./producer-ids.ts";

const BLOCK = 10;

/** A controller stub that allocates blocks of ten ids, and can delay its responses. */
class Blocks {
  calls: { brokerId: number; brokerEpoch: number }[] = [];
  error: ErrorName = "NONE";
  isGone = false;
  readonly #waiting: (() => void)[] = [];
  isHeld = false;

  allocateProducerIds(request: { brokerId: number; brokerEpoch: number }) {
    if (this.isGone) throw new Error("there is no controller");
    this.calls.push(request);
    const producerIdStart = 1_000 + (this.calls.length - 1) * BLOCK;
    const errorCode = codeOf(this.error);
    const response = { throttleTimeMs: 0, errorCode, producerIdStart, producerIdLen: BLOCK };
    if (!this.isHeld) return Promise.resolve(response);
    return new Promise<typeof response>((resolve) => {
      this.#waiting.push(() => resolve(response));
    });
  }

  release(): void {
    this.isHeld = false;
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}

function controllerOf(blocks: Blocks): ControllerChannel {
  return scriptedController({
    AllocateProducerIds: (request: { brokerId: number; brokerEpoch: number }) =>
      blocks.allocateProducerIds(request),
  });
}

function idsOf(blocks: Blocks): ProducerIds {
  return new ProducerIds(controllerOf(blocks), () => ({ brokerId: 1, brokerEpoch: 7 }));
}

async function take(ids: ProducerIds, count: number): Promise<(number | ErrorName)[]> {
  const taken: (number | ErrorName)[] = [];
  for (let index = 0; index < count; index += 1) taken.push(await ids.next());
  return taken;
}

describe("producer ids", () => {
  test("are assigned sequentially from the broker's block", async () => {
    const blocks = new Blocks();
    const ids = idsOf(blocks);
    assert.deepEqual(await take(ids, 3), [1_000, 1_001, 1_002]);
    assert.deepEqual(blocks.calls, [{ brokerId: 1, brokerEpoch: 7 }]);
  });

  test("the next block is prefetched before the current one is exhausted", async () => {
    const blocks = new Blocks();
    const ids = idsOf(blocks);
    await take(ids, 8);
    assert.equal(blocks.calls.length, 1);
    blocks.isHeld = true;
    // The next block is requested at the ninth of ten ids, so the tenth does not wait.
    assert.deepEqual(await take(ids, 2), [1_008, 1_009]);
    assert.equal(blocks.calls.length, 2);
    blocks.release();
    assert.deepEqual(
      await take(ids, 12),
      Array.from({ length: 12 }, (_, index) => 1_010 + index),
    );
    assert.equal(blocks.calls.length, 3);
  });

  test("concurrent callers that wait for a block get distinct ids", async () => {
    const blocks = new Blocks();
    blocks.isHeld = true;
    const ids = idsOf(blocks);
    const waiting = Promise.all(Array.from({ length: 25 }, () => ids.next()));
    blocks.release();
    const allocated = await waiting;
    assert.equal(new Set(allocated).size, 25);
    assert.ok(allocated.every((id) => typeof id === "number"));
  });

  test("without a controller the client gets a retriable error", async () => {
    const blocks = new Blocks();
    const ids = idsOf(blocks);
    blocks.isGone = true;
    assert.deepEqual(await take(ids, 2), [
      "COORDINATOR_LOAD_IN_PROGRESS",
      "COORDINATOR_LOAD_IN_PROGRESS",
    ]);
    blocks.isGone = false;
    // The controller's error concerns this broker, so clients get a retriable one instead.
    blocks.error = "STALE_BROKER_EPOCH";
    assert.equal(await ids.next(), "COORDINATOR_LOAD_IN_PROGRESS");
    blocks.error = "NONE";
    assert.equal(await ids.next(), 1_010);
  });

  test("a failed prefetch is retried", async () => {
    const blocks = new Blocks();
    const ids = idsOf(blocks);
    await take(ids, 8);
    blocks.isGone = true;
    assert.deepEqual(await take(ids, 2), [1_008, 1_009]);
    blocks.isGone = false;
    assert.equal(await ids.next(), 1_010);
  });

  test("take() returns undefined without a block of ids, and an id once a block arrives", async () => {
    const blocks = new Blocks();
    const ids = idsOf(blocks);
    assert.equal(ids.tryNext(), undefined);
    await ids.untilAvailable();
    assert.equal(ids.tryNext(), 1_000);
    await take(ids, 9);
    await ids.untilAvailable();
    assert.deepEqual([ids.tryNext(), await ids.next()], [1_010, 1_011]);
    blocks.isGone = true;
    await take(ids, 8);
    await ids.untilAvailable();
    assert.equal(ids.tryNext(), undefined);
  });
});
