import assert from "node:assert/strict";
import { test } from "node:test";
import { groupStatus, partitionStatus } from "./burrow-status.ts";

// Commits are a minute apart, from 60 s on.
// offsets | lags at the commits | ends | current and allowed lag | now in s | status | case
const vectors = `
10 20 30 40 | 5 5 5 5    | 45       | 5   | 250 | WARN   | lag that stays
10 20 30 40 | 5 9 4 9    | 49       | 9   | 250 | OK     | lag that fell once
10 20 30 40 | 5 0 7 9    | 49       | 9   | 250 | OK     | lag that was 0 once
10 10 10 10 | 5 5 5 5    | 15       | 5   | 250 | STALL  | one offset again and again
10 10 10 10 | 0 5 5 5    | 15       | 5   | 250 | OK     | one offset that had no lag once
10 20 30 40 | 5 6 7 8    | 48       | 8   | 421 | STOP   | silence longer than the window
10 20 30 40 | 5 6 7 8    | 48       | 8   | 420 | WARN   | silence as long as the window
10 20 30 40 | 0 0 0 0    | 39 40 44 | 4   | 999 | OK     | silence at a recent end
40 30 20 25 | 5 15 25 20 | 45       | 20  | 250 | REWIND | a step back
40 30 35 40 | 5 15 10 5  | 45       | 5   | 250 | OK     | a step back that was made good
40 30 45 20 | 5 15 5 30  | 50       | 30  | 250 | OK     | a second step back
10          | 5          | 15       | 5   | 61  | STOP   | one commit, a second later
10          | 5          | 15       | 5   | 60  | STALL  | one commit, in its own second
10 20 30 40 | 5 - 6 -    | 46       | 6   | 250 | WARN   | growing lag with gaps
10 20 30 40 | 9 9 9 9    | 49       | 9 9 | 250 | OK     | lag that is allowed`;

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

test("a group has the status of its worst partition, but ERR at most", () => {
  assert.deepEqual(
    [groupStatus([]), groupStatus(["OK", "WARN"]), groupStatus(["WARN", "REWIND"])],
    ["OK", "WARN", "ERR"],
  );
});
