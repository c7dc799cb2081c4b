import assert from "node:assert/strict";
import { test } from "node:test";
import { GroupLedger } from "./ledger.ts";
import type { MemberEvent } from "./member-program.ts";

type EventFields = [member: string, event: string, ...numbers: number[]];

/** Builds a ledger for partition 0 from events that are one millisecond apart. */
function ledgerOf(...lines: EventFields[]): GroupLedger {
  const ledger = new GroupLedger(1);
  for (const [at, [member, event, ...numbers]] of lines.entries()) {
    const rest = {
      assigned: { partitions: [0] },
      revoked: { partitions: [0] },
      records: { partition: 0, offsets: numbers },
      committed: { partition: 0, offset: numbers[0] },
    }[event];
    ledger.record({ at, member, event, ...rest } as MemberEvent);
  }
  return ledger;
}

const begun: EventFields[] = [
  ["a", "assigned"],
  ["a", "records", 0, 1, 2],
  ["a", "committed", 2],
];

test("a new owner may start at the committed offset or after records that were already read", () => {
  ledgerOf(...begun, ["a", "revoked"], ["b", "assigned"], ["b", "records", 2, 3]).check();
  ledgerOf(...begun, ["b", "assigned"], ["b", "records", 3]).check();
});

test("check fails if a member starts before the committed offset", () => {
  const ledger = ledgerOf(...begun, ["b", "assigned"], ["b", "records", 1, 2]);
  assert.throws(() => ledger.check(), /b begins at 1, committed was 2/);
});

test("check fails if a member skips records that no member has read", () => {
  const ledger = ledgerOf(...begun, ["b", "assigned"], ["b", "records", 4]);
  assert.throws(() => ledger.check(), /b begins at 4, but no member has read beyond 3/);
});

test("check detects an offset gap within one event and between events", () => {
  assert.throws(() => ledgerOf(["a", "assigned"], ["a", "records", 0, 2]).check(), /without gaps/);
  const ledger = ledgerOf(...begun, ["a", "records", 4]);
  assert.throws(() => ledger.check(), /a continues at 4, after 2/);
});

test("reports unread and duplicate records, and the current assignment", () => {
  const ledger = ledgerOf(...begun, ["b", "assigned"], ["b", "records", 2]);
  assert.deepEqual(ledger.findMiscounted(0, [0], [5]), ["0-3: 0", "0-4: 0"]);
  assert.deepEqual(ledger.findMiscounted(1, [0], [3]), ["0-2: 2"]);
  assert.equal(ledger.timesRead(0, 2), 2);
  assert.deepEqual([...ledger.assignment(["a", "b", "c"]).values()], [[0], [0], []]);
});
