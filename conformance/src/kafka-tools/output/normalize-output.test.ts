import assert from "node:assert/strict";
import { test } from "node:test";
import {
  maskVariableText,
  withDurationInHours,
  withoutEmptyFirstAssignment,
  withoutIds,
} from "./normalize-output.ts";

test("an ID is masked even if it contains text that looks like a name prefix or a time", () => {
  for (const part of ["-k-", "-n-", "-1700000000000-"]) {
    for (let position = 0; position + part.length <= 23; position += 1) {
      const id = `${"A".repeat(position)}${part}`.slice(1).padEnd(22, "A");
      assert.equal(
        withoutIds(maskVariableText(`k-first\tTopicId: ${id}`)),
        "%-first\tTopicId: <id>",
        id,
      );
    }
  }
});

test("a word that is as long as an ID is not masked, but a UUID inside a longer word is", () => {
  assert.equal(
    maskVariableText(
      "UnknownServerException consumer-n-busy-1-0b1e6a52-7c1d-4f0e-9a3b-5d2c8e4f6a71",
    ),
    "UnknownServerException consumer-%-busy-1-<uuid>",
  );
});

const hanging = (offset: number, minutes: number) =>
  withDurationInHours(`StartOffset\tDuration(min)\t\n${offset}  \t${minutes}  \t\n`);

test("hanging transactions may differ by a minute, but not by an hour or in other columns", () => {
  assert.equal(hanging(1, 60), hanging(1, 61));
  assert.notEqual(hanging(1, 60), hanging(1, 0));
  assert.notEqual(hanging(1, 60), hanging(2, 60));
  assert.equal(withDurationInHours("StartOffset\t\n61\t\n"), "StartOffset\t\n61\t\n");
});

const events = (...lines: string[]) =>
  lines.map((line) => `{"timestamp":<time>,"name":${line}}\n`).join("");

test("an empty assignment is ignored only if it is the first one", () => {
  const started = '"startup_complete"';
  const empty = '"partitions_assigned","partitions":[]';
  const assigned = '"partitions_assigned","partitions":[{"topic":"%-second","partition":0}]';
  assert.equal(
    withoutEmptyFirstAssignment(events(started, empty, assigned)),
    events(started, assigned),
  );
  const emptyLater = events(started, assigned, empty);
  assert.equal(withoutEmptyFirstAssignment(emptyLater), emptyLater);
});
