// Goal: what is committed after a redrive says of each dead letter whether it waits, and a redrive
// that ends early says it of those up to there.
// Method: any offsets with any state, of which some were done before and some are chosen; the
// commit is read back as the next redrive reads it, and compared with a list of flags.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { decodeOffsetMetadata } from "../delivery/offset-metadata.ts";
import { Selection } from "./selection.ts";
import { progressOf, RangeWalk } from "./offset-ranges.ts";

type State = "nobody's" | "done" | "left" | "chosen";

const states = fc.array(
  fc.constantFrom<State>("nobody's", "done", "left", "left", "chosen", "chosen"),
  { minLength: 1, maxLength: 60 },
);

test("a commit names those that are done, and no other", () => {
  fc.assert(
    fc.property(states, fc.nat(1_000), fc.nat(60), (offsets, offset, length) => {
      const doneBefore = offsets.flatMap((state, index) =>
        state === "done" ? [{ from: offset + index, to: offset + index + 1 }] : [],
      );
      const before = progressOf(offset, doneBefore)!;
      const partition = {
        topic: "t-dlt",
        partition: 0,
        offset: before.offset,
        done: decodeOffsetMetadata(before.offset, before.metadata),
        end: offset + offsets.length,
        isKnown: true,
      };
      const choice = new Selection(partition);
      for (const [index, state] of offsets.entries()) {
        if (state === "chosen") choice.take(offset + index);
        if (state === "left") choice.leave(offset + index);
      }
      choice.finish();
      assert.equal(choice.count, offsets.filter((state) => state === "chosen").length);

      const end = offset + Math.min(length, offsets.length);
      const after = choice.progressUpTo(end, partition)!;
      const done = new RangeWalk(decodeOffsetMetadata(after.offset, after.metadata));
      for (const [index, state] of offsets.entries()) {
        const at = offset + index;
        const isDone = at < after.offset || done.has(at);
        if (state === "left") assert.equal(isDone, false, `${at} waits`);
        if (state === "done") assert.equal(isDone, true, `${at} was done before`);
        if (state === "chosen") assert.equal(isDone, at < end, `${at} is chosen`);
      }
    }),
  );
});
