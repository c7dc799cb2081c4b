import assert from "node:assert/strict";
import { test } from "node:test";
import { RecordBatchBuilder } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { batch } from "../consumer/scripted-log.fixture.ts";
import { readAcquired } from "./acquired-records.ts";

function read(batches: readonly Uint8Array[], ranges: readonly [number, number][]) {
  const acquiredRecords = ranges.map(([firstOffset, lastOffset], at) => ({
    firstOffset,
    lastOffset,
    deliveryCount: at + 1,
  }));
  const { records, skipped, error } = readAcquired(
    { topic: "t", partition: 0 },
    { records: Buffer.concat(batches), acquiredRecords },
    { checkCrcs: true, maxDecompressedBatchBytes: 1_000, serdes: undefined },
  );
  const summary = [
    ...records.map(({ view, deliveryCount }) => `${view.offset}#${deliveryCount}`),
    ...skipped.map(({ type, firstOffset, lastOffset }) => `${type} ${firstOffset}-${lastOffset}`),
  ];
  return { summary: summary.join(", "), error };
}

test("records outside the acquired ranges are skipped", () => {
  assert.equal(
    read(
      [batch(0, 6)],
      [
        [1, 1],
        [3, 4],
      ],
    ).summary,
    "1#1, 3#2, 4#2",
  );
});

test("nothing is delivered or acknowledged without an acquired range", () => {
  assert.equal(read([batch(0, 6)], []).summary, "");
});

test("compacted offsets are acknowledged as gaps, and offsets in a truncated batch are released", () => {
  const batches = [batch(2, 1), batch(1e9, 1), batch(1e9 + 1, 1).subarray(0, 30)];
  assert.equal(
    read(batches, [[0, 1e9 + 1]]).summary,
    "2#1, 1000000000#1, gap 0-1, gap 3-999999999, release 1000000001-1000000001",
  );
});

test("a corrupt batch is reported and released, and the next one is read", () => {
  const { summary, error } = read([batch(0, 2).fill(7, -1), batch(2, 1)], [[0, 2]]);
  assert.equal(summary, "2#1, release 0-1");
  assert.match(error!.message, /offset 0 cannot be read \(CORRUPT_MESSAGE\)/);
});

test("the first unreadable batch is reported, with advice for its error", () => {
  const builder = new RecordBatchBuilder().begin({ baseOffset: 0, compression: "gzip" });
  builder.append({ key: null, value: new Uint8Array(2_000), timestamp: 0 });
  const batches = [Uint8Array.from(builder.build()), batch(1, 1).fill(7, -1)];
  const { summary, error } = read(batches, [[0, 1]]);
  assert.equal(summary, "release 0-0, release 1-1");
  assert.match(
    error!.message,
    /^t-0: .*\(MESSAGE_TOO_LARGE\).* Increase maxDecompressedBatchBytes/,
  );
  assert.ok(error!.cause instanceof Error);
  assert.match(read(batches, [[1, 1]]).error!.message, /offset 1 .* kafka-dump-log/);
});

test("all acquired offsets are released if the response has no records", () => {
  assert.equal(read([], [[3, 4]]).summary, "release 3-4");
});

type Content = "record" | "control" | "corrupt" | "compacted";

function batchOf(content: Content, baseOffset: number, count: number): Uint8Array {
  if (content === "compacted") return new Uint8Array(0);
  if (content === "record") return batch(baseOffset, count);
  if (content === "corrupt") return batch(baseOffset, count).fill(7, -1);
  const builder = new RecordBatchBuilder().begin({ baseOffset, isControl: true });
  for (let at = 0; at < count; at += 1) {
    builder.append({ key: new Uint8Array(4), value: new Uint8Array(6), timestamp: 0 });
  }
  return Uint8Array.from(builder.build());
}

test("in random logs, each acquired offset is delivered, marked as a gap or released, exactly once", () => {
  const { random } = simulatedRuntime({ seed: 1 });
  const contents = ["record", "record", "control", "corrupt", "compacted"] as const;
  const outcomes = { record: "delivered", control: "gap", corrupt: "release", compacted: "gap" };
  for (let run = 0; run < 200; run += 1) {
    const log: Content[] = [];
    const batches = Array.from({ length: 4 }, () => {
      const [content, count] = [contents[random.integer(5)]!, 1 + random.integer(3)];
      log.push(...Array<Content>(count).fill(content));
      return batchOf(content, log.length - count, count);
    });
    while (log.at(-1) === "compacted") log.pop();
    const acquiredRecords: { firstOffset: number; lastOffset: number; deliveryCount: number }[] =
      [];
    const expected: string[] = [];
    for (let offset = random.integer(6); offset < 12; offset += random.integer(3)) {
      const range = { firstOffset: offset, lastOffset: offset + random.integer(4) };
      const deliveryCount = 1 + random.integer(5);
      acquiredRecords.splice(random.integer(3), 0, { ...range, deliveryCount });
      for (; offset <= range.lastOffset; offset += 1) {
        const outcome = offset < log.length ? outcomes[log[offset]!] : "release";
        expected.push(`${offset} ${outcome === "delivered" ? deliveryCount : outcome}`);
      }
    }
    const { records, skipped } = readAcquired(
      { topic: "t", partition: 0 },
      { records: Buffer.concat(batches), acquiredRecords },
      { checkCrcs: true, maxDecompressedBatchBytes: 1_000, serdes: undefined },
    );
    const found = records.map(({ view, deliveryCount }) => `${view.offset} ${deliveryCount}`);
    for (const { firstOffset, lastOffset, type } of skipped) {
      assert.ok(firstOffset <= lastOffset);
      for (let at = firstOffset; at <= lastOffset; at += 1) found.push(`${at} ${type}`);
    }
    assert.deepEqual(found.toSorted(), expected.toSorted(), `log: ${log.join()}`);
  }
});
