import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { batch } from "../log/log.fixture.ts";
import { PartitionRig, type Sent } from "./partition.fixture.ts";

type Step =
  | { readonly kind: "send"; readonly acks: -1 | 0 | 1 }
  | { readonly kind: "again" | "turn" }
  | { readonly kind: "wait"; readonly ms: number };

const steps = fc.array(
  fc.oneof(
    fc.record({
      kind: fc.constant("send" as const),
      acks: fc.constantFrom(-1 as const, 0 as const, 1 as const),
    }),
    fc.record({ kind: fc.constantFrom("again" as const, "turn" as const) }),
    fc.record({ kind: fc.constant("wait" as const), ms: fc.nat({ max: 12 }) }),
  ),
  { maxLength: 40 },
);

const flushMessages = fc.constantFrom(Number.MAX_SAFE_INTEGER, 1, 2, 4);

// Goal: the leader's invariants hold for any order of events.
// Method: an idempotent producer appends and retries with random acks, delays and flush.messages.
// After each step, the high watermark and the responses are checked against the synced offset.
test("neither acknowledgements nor the high watermark get ahead of the required syncs", async () => {
  await fc.assert(
    fc.property(steps, flushMessages, fc.nat(), async (script, messages, seed) => {
      await play(script, await PartitionRig.open({ seed, config: { flushMessages: messages } }));
    }),
    { numRuns: 100 },
  );
});

async function play(script: readonly Step[], rig: PartitionRig): Promise<void> {
  const { log } = rig.partition;
  const all: { sent: Sent; acks: number; sequence: number }[] = [];
  let highWatermark = 0;
  let sequence = -1;
  const check = (): void => {
    assert.ok(log.highWatermark >= highWatermark, "the high watermark never decreases");
    highWatermark = log.highWatermark;
    for (const { sent, acks, sequence: offset } of all) {
      if (sent.error === undefined) continue;
      assert.deepEqual([sent.error, sent.offset], ["NONE", offset]);
      assert.ok(isDurable(offset, acks), "acknowledged before its sync");
    }
    // Only the first append of each sequence number can hold back the high watermark.
    const first = new Map(all.toReversed().map(({ acks, sequence: offset }) => [offset, acks]));
    for (const [offset, acks] of first) {
      if (!isDurable(offset, acks)) assert.ok(log.highWatermark <= offset, "read before its sync");
    }
  };
  const isDurable = (offset: number, acks: number): boolean => {
    if (acks === -1) return log.syncedEndOffset > offset;
    return offset + 1 - log.syncedEndOffset < log.config.flushMessages;
  };
  for (const step of script) {
    if (step.kind === "send") sequence += 1;
    if (step.kind === "send" || (step.kind === "again" && sequence >= 0)) {
      const acks = step.kind === "send" ? step.acks : -1;
      all.push({ sent: rig.send(batch({ producerId: 7, sequence }), acks), acks, sequence });
    }
    if (step.kind === "turn") await rig.turn();
    if (step.kind === "wait") await rig.clock.advance(step.ms);
    check();
  }
  await rig.syncs();
  check();
  assert.deepEqual(
    all.filter(({ sent }) => sent.responses !== 1),
    [],
  );
  assert.equal(log.highWatermark, sequence + 1);
}
