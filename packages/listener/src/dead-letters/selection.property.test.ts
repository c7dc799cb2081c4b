// Goal: the commit after a redrive records exactly which dead letters are still pending, even if
// the redrive stops early.
// Method: generate offsets in arbitrary states, some already handled and some selected. Decode the
// commit as the next redrive would, and compare it with the expected states.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata } from "@naru/client/parts";
import * as fc from "fast-check";
import { Selection } from "./selection.ts";
import { progressOf, RangeCursor } from "./offset-ranges.ts";

type State = "gap" | "done" | "left" | "chosen";

const states = fc.array(fc.constantFrom<State>("gap", "done", "left", "left", "chosen", "chosen"), {
  minLength: 1,
  maxLength: 60,
});

test("a commit marks exactly the handled dead letters", async () => {
  await fc.assert(
    fc.property(states, fc.nat(1_000), fc.nat(60), (offsets, offset, length) => {
      const doneBefore = offsets.flatMap((state, index) =>
        state === "done" ? [{ from: offset + index, to: offset + index + 1 }] : [],
      );
      const before = progressOf(offset, doneBefore)!;
      const partition = {
        topic: "t-dlt",
        partition: 0,
        offset: before.offset,
        handledRanges: decodeOffsetMetadata(before.offset, before.metadata),
        end: offset + offsets.length,
        hasCommittedOffset: true,
      };
      const choice = new Selection(partition);
      for (const [index, state] of offsets.entries()) {
        if (state === "chosen") choice.include(offset + index);
        if (state === "left") choice.skip(offset + index);
      }
      choice.finish();
      assert.equal(choice.count, offsets.filter((state) => state === "chosen").length);

      const end = offset + Math.min(length, offsets.length);
      const after = choice.progressUpTo(end, partition)!;
      const done = new RangeCursor(decodeOffsetMetadata(after.offset, after.metadata));
      for (const [index, state] of offsets.entries()) {
        const at = offset + index;
        const isDone = at < after.offset || done.has(at);
        if (state === "left") assert.equal(isDone, false, `${at} is pending`);
        if (state === "done") assert.equal(isDone, true, `${at} was done before`);
        if (state === "chosen") assert.equal(isDone, at < end, `${at} is selected`);
      }
    }),
  );
});
