import assert from "node:assert/strict";
import { test } from "node:test";
import { liveBytes } from "@naru/harness/live-memory";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { ProducerEntry, RECENT_BATCHES_MAX } from "../src/log/producer-entry.ts";
import { ProducerLimit } from "../src/log/producer-limit.ts";
import { ProducerState } from "../src/log/producer-state.ts";

const HEAP_BYTES = 32 * 1_048_576;

function* fullEntries(count: number): Generator<ProducerEntry> {
  for (let producerId = 0; producerId < count; producerId += 1) {
    const entry = new ProducerEntry(producerId);
    for (let lastSequence = 0; lastSequence <= RECENT_BATCHES_MAX; lastSequence += 1) {
      entry.addBatch({ lastSequence, lastOffset: 2 ** 40, offsetDelta: 0, timestamp: 2 ** 41 });
    }
    yield entry;
  }
}

test("at the default limit, producer entries take at most 70% of the heap", () => {
  const { entriesMax } = new ProducerLimit({
    clock: new SimulatedClock(),
    logger: silentLogger,
    entriesMax: null,
    heapLimitBytes: () => HEAP_BYTES,
  });
  const before = liveBytes();
  const state = new ProducerState();
  state.reset(0, fullEntries(entriesMax));
  const bytes = liveBytes() - before;
  assert.equal(state.count, HEAP_BYTES / 512);
  assert.ok(bytes <= 0.7 * HEAP_BYTES, `${bytes / entriesMax} bytes per entry`);
});
