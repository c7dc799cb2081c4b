// Replays traces of real clients on Apache Kafka through the monitor. record.ts records them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { backlogOf, claimsOf, correctClaims } from "./diagnoses.ts";
import { replay, type Report } from "./replay.ts";
import { stagedGroups } from "./staged-groups.ts";
import { END_MINUTE, FIX_MINUTE, readTrace } from "./trace.ts";

/** A faulty group has an outage while a record has waited this long. */
const OUTAGE_MS = 150_000;
/** The first looks like a group that stores offsets elsewhere. The second waits under 5 minutes. */
const SILENT = /^(?:never-commits|range-assignor-with-two-topics\.librdkafka)/;
/** These healthy groups exceed the default limit, so an operator gives them a pattern. */
const BACKFILL = /^(?:burst-that-drains|new-group-reads-history)/;

const traces = stagedGroups.map(({ groupId }) => readTrace(groupId));
const { reports, alertedGroups } = await replay(traces);

function assertNone(wrong: Report[]) {
  const lines = wrong.map(
    ({ minute, isOnce, isRestricted, health, reason }) =>
      `${minute.toFixed(1)} min${isOnce ? ", once" : ""}${isRestricted ? ", restricted" : ""}: ${health}. ${reason}`,
  );
  assert.deepEqual(lines, []);
}

for (const [index, { groupId, actualCause }] of stagedGroups.entries()) {
  const trace = traces[index]!;
  const all = reports.filter((each) => each.groupId === groupId);
  const unfixed = all.filter(({ minute }) => minute < FIX_MINUTE);
  const { exact, vague = [] } = correctClaims[actualCause];

  test(`${groupId}: every diagnosis includes a true cause`, () => {
    const isWrong = (claim: (typeof exact)[number]) =>
      !exact.includes(claim) && !vague.includes(claim);
    assert.ok(unfixed.length > 100);
    assertNone(
      unfixed.filter((each) => claimsOf(each).length > 0 && claimsOf(each).every(isWrong)),
    );
  });

  if (actualCause === "healthy") {
    const isBackfill = BACKFILL.test(groupId);
    test(`${groupId}: ${isBackfill ? "alerts" : "raises no alert"}, and ends as ok`, () => {
      assert.deepEqual([alertedGroups.has(groupId), all.at(-1)!.health], [isBackfill, "ok"]);
    });
    continue;
  }

  const isSilent = SILENT.test(groupId);
  test(`${groupId}: ${isSilent ? "does not alert" : "alerts"}`, () =>
    assert.equal(alertedGroups.has(groupId), !isSilent));

  test(`${groupId}: is never ok during the outage`, () => {
    const outage = unfixed.filter(({ minute }) => backlogOf(trace, minute, OUTAGE_MS) > 0);
    assert.ok(outage.length > 0);
    assertNone(outage.filter(({ health }) => health === "ok"));
  });

  test(`${groupId}: the fault is named at most polls of the five minutes before its fix`, () => {
    const last = unfixed.filter(({ minute, isOnce }) => !isOnce && minute > FIX_MINUTE - 5);
    const missed = last.filter((each) => !claimsOf(each).some((claim) => exact.includes(claim)));
    assert.ok(missed.length < last.length / 2, missed[0]?.reason);
  });

  // In this trace, a busy member kept its partitions until a minute before the end.
  if (groupId === "two-slow-members-kip-848.java") continue;

  test(`${groupId}: the suggested step reduced the lag`, () => {
    assert.ok(backlogOf(trace, END_MINUTE) < backlogOf(trace, FIX_MINUTE));
  });
}
