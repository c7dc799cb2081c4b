import assert from "node:assert/strict";
import { test } from "node:test";
import type { OffsetToCommit } from "@naru/client";
import { bufferOf, bytesOf, int32, int64, withLengthPrefix } from "../bytes/bytes.ts";
import { TaskOffsetMetadata } from "./task-offset-metadata.ts";

function committed(markCount: number) {
  const marks = new TaskOffsetMetadata();
  for (let index = 0; index < markCount; index += 1) marks.get(`mark ${index}`).value = 500;
  return marks.annotate([{ topic: "t", partition: 0, offset: 7, partitionTime: 510 }])[0]!;
}

test("task marks are restored from offset metadata, unless Java copied them to a later offset", () => {
  assert.equal(new TaskOffsetMetadata([committed(1)]).get("mark 0").value, 500);
  const afterJava = new TaskOffsetMetadata([{ ...committed(1), offset: 9 }]);
  assert.equal(afterJava.get("mark 0", 3).value, 3);
  assert.equal(afterJava.partitionTimes.get("t"), 510);
});

test("metadata stays within Kafka's limit, and foreign metadata is ignored", () => {
  assert.ok(committed(1_000).metadata!.length <= 4_096);
  for (const metadata of [null, "set by hand", committed(1).metadata!.slice(0, 20)]) {
    assert.equal(
      new TaskOffsetMetadata([{ ...committed(1), metadata }]).partitionTimes.get("t"),
      -1,
    );
  }
});

test("the first 150 marks are committed, and a mark that was not committed starts at -1", () => {
  const marks = new TaskOffsetMetadata([committed(151)]);
  assert.deepEqual([marks.has("mark 149"), marks.has("mark 150")], [true, false]);
  assert.deepEqual([marks.get("mark 149").value, marks.get("mark 150").value], [500, -1]);
});

test("TaskOffsetMetadata restores each partition's time, and writes the same offset metadata again", () => {
  const offsets = [
    { topic: "a", partition: 0, offset: 7, partitionTime: 70 },
    { topic: "b", partition: 0, offset: 9, partitionTime: 90 },
  ];
  const marks = new TaskOffsetMetadata();
  marks.get("mark").value = 5;
  const restored = new TaskOffsetMetadata(marks.annotate(offsets));
  assert.deepEqual(restored.annotate(offsets), marks.annotate(offsets));
  assert.deepEqual(Object.fromEntries(restored.partitionTimes), { a: 70, b: 90 });
});

test("metadata has the format of Java's TopicPartitionMetadata", () => {
  const base64 = (bytes: string): string => bufferOf(bytes).toString("base64");
  const timeOf = (bytes: string) =>
    new TaskOffsetMetadata([{ ...committed(0), metadata: base64(bytes) }]).partitionTimes.get("t");
  assert.equal(
    committed(0).metadata,
    base64(`\x02${int64(510)}${int32(1)}${withLengthPrefix("naru")}${int64(7)}`),
  );
  assert.deepEqual(
    ["\x01", "\x02", "\x03"].map((version) => timeOf(version + int64(42))),
    [42, 42, -1],
  );
});

test("a horizon starts at the time that a release without horizons has reached, or at the clock", () => {
  const offset = { topic: "t", partition: 0, offset: 7, partitionTime: 510 };
  const horizonOf = (offsets: OffsetToCommit[], nowMs: number): number =>
    new TaskOffsetMetadata(offsets, nowMs).horizon("store").time;
  assert.deepEqual([horizonOf([], 900), horizonOf([committed(1)], 900)], [-1, 510]);
  assert.equal(horizonOf([committed(1)], 400), 400);

  const marks = new TaskOffsetMetadata([], 900);
  marks.horizon("store").advanceTo(300);
  assert.equal(horizonOf(marks.annotate([offset]), 900), 300);

  // Such a release copies the horizon to a later offset, and updates only its own sum.
  const { metadata } = marks.annotate([offset])[0]!;
  const copied = bytesOf(Buffer.from(metadata!, "base64")).replace(
    `naru${int64(7)}`,
    `naru${int64(9)}`,
  );
  assert.equal(
    horizonOf([{ ...offset, offset: 9, metadata: bufferOf(copied).toString("base64") }], 900),
    510,
  );

  marks.horizon("store").advanceTo(5_000);
  assert.equal(horizonOf(marks.annotate([offset]), 900), 900, "a wrong clock is not inherited");
});
