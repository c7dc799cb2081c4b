import assert from "node:assert/strict";
import { test } from "node:test";
import { groupStatus, partitionStatus } from "./burrow-status.ts";

// Commits are a minute apart, starting at 60 s.
// offsets | lag at each commit | end offsets | current and allowed lag | now in s | status | case
const vectors = `
10 20 30 40 | 5 5 5 5    | 45       | 5   | 250 | WARN   | constant lag
10 20 30 40 | 5 9 4 9    | 49       | 9   | 250 | OK     | lag that fell once
10 20 30 40 | 5 0 7 9    | 49       | 9   | 250 | OK     | lag that was 0 once
10 10 10 10 | 5 5 5 5    | 15       | 5   | 250 | STALL  | a repeated offset
10 10 10 10 | 0 5 5 5    | 15       | 5   | 250 | OK     | a repeated offset whose lag was 0 once
10 20 30 40 | 5 6 7 8    | 48       | 8   | 421 | STOP   | no commit for longer than the window
10 20 30 40 | 5 6 7 8    | 48       | 8   | 420 | WARN   | no commit for exactly the window
10 20 30 40 | 0 0 0 0    | 39 40 44 | 4   | 999 | OK     | no commit after reaching a recent end
40 30 20 25 | 5 15 25 20 | 45       | 20  | 250 | REWIND | a rewind
40 30 35 40 | 5 15 10 5  | 45       | 5   | 250 | OK     | a rewind that was recovered
40 30 45 20 | 5 15 5 30  | 50       | 30  | 250 | OK     | a second rewind
10          | 5          | 15       | 5   | 61  | STOP   | one commit, a second later
10          | 5          | 15       | 5   | 60  | STALL  | one commit, within the same second
10 20 30 40 | 5 - 6 -    | 46       | 6   | 250 | WARN   | growing lag with gaps
10 20 30 40 | 9 9 9 9    | 49       | 9 9 | 250 | OK     | lag within the allowed lag`;

for (const line of vectors.trim().split("\n")) {
  const cells = line.split("|").map((cell) => cell.trim());
  const [offsets = [], lags = [], ends = [], [currentLag = 0, allowedLag = 0] = []] = cells.map(
    (cell) => cell.split(" ").map(Number),
  );
  test(`Burrow's status is ${cells[5]} for ${cells[6]}`, () => {
    const commits = offsets.map((offset, index) => ({
      offset,
      timestamp: (index + 1) * 60_000,
      lag: Number.isNaN(lags[index]) ? null : lags[index]!,
    }));
    assert.equal(
      partitionStatus({
        commits,
        ends,
        currentLag,
        allowedLag,
        nowMs: Number(cells[4]) * 1_000 + 999,
      }),
      cells[5],
    );
  });
}

test("a group has the status of its worst partition, capped at ERR", () => {
  assert.deepEqual(
    [groupStatus([]), groupStatus(["OK", "WARN"]), groupStatus(["WARN", "REWIND"])],
    ["OK", "WARN", "ERR"],
  );
});
