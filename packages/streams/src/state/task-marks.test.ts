import assert from "node:assert/strict";
import { test } from "node:test";
import { TaskMarks } from "./task-marks.ts";

function committed(markCount: number) {
  const marks = new TaskMarks();
  for (let index = 0; index < markCount; index += 1) marks.get(`mark ${index}`).value = 500;
  return marks.annotate([{ topic: "t", partition: 0, offset: 7, partitionTime: 510 }])[0]!;
}

test("marks are restored with their offset, but ignored if Java copied them to a later offset", () => {
  assert.equal(new TaskMarks([committed(1)]).get("mark 0").value, 500);
  const afterJava = new TaskMarks([{ ...committed(1), offset: 9 }]);
  assert.equal(afterJava.get("mark 0", 3).value, 3);
  assert.equal(afterJava.partitionTimes.get("t"), 510);
});

test("metadata stays within Kafka's limit, and foreign metadata is ignored", () => {
  assert.ok(committed(1_000).metadata!.length <= 4_096);
  for (const metadata of [null, "set by hand", committed(1).metadata!.slice(0, 20)]) {
    assert.equal(new TaskMarks([{ ...committed(1), metadata }]).partitionTimes.get("t"), -1);
  }
});
