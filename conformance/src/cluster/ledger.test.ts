// Records 1 to 4 are acknowledged, 5 is aborted, and 6 has an unknown outcome. Records 1 and 4 have
// the same key, and so do 3 and 6.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countViolations, Ledger } from "./ledger.ts";

const partition = { topic: "t", partition: 0 };
const cases: Record<string, { log: number[]; finds: string; compacted?: string[] }> = {
  "accepts the acknowledged records": { log: [1, 2, 3, 4], finds: "" },
  "accepts a record with an unknown outcome": { log: [1, 2, 3, 4, 6], finds: "" },
  "counts lost records": { log: [3, 4], finds: "2 lost in t-0" },
  "counts duplicates": { log: [1, 2, 1, 3, 4, 6, 6], finds: "2 duplicated in t-0" },
  "counts reordered records": { log: [1, 3, 2, 4], finds: "1 reordered in t-0" },
  "counts aborted records": { log: [1, 2, 3, 4, 5], finds: "1 aborted in t-0" },
  "counts records that were never sent": { log: [1, 2, 3, 4, 9], finds: "1 unexpected in t-0" },
  "accepts compaction": { log: [2, 4, 6], compacted: ["t"], finds: "" },
  "requires each key's latest value": { log: [1, 3], compacted: ["t"], finds: "2 lost in t-0" },
};

for (const [name, { log, finds, compacted = [] }] of Object.entries(cases)) {
  test(`the ledger ${name}`, async () => {
    const ledger = new Ledger();
    const sent = ledger.add("producer", partition, 6);
    for (const value of "1234") ledger.setOutcome(value, "acknowledged");
    ledger.setOutcome("5", "aborted");

    const read = log.map((number) => sent[number - 1] ?? { ...partition, key: "", value: "" });
    assert.equal(
      countViolations(await ledger.audit(() => Promise.resolve(read), compacted)),
      finds,
    );
  });
}
