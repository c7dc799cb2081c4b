import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { formatOffsets, parseOffsets } from "./offsets-csv.ts";

const offsets = [{ topic: "orders", partition: 0, offset: 2 }];
const parsed = (text: string, groupIds = ["g"]) => [
  ...parseOffsets({ name: "a.csv", text }, groupIds),
];

test("long topic names are quoted in the CSV, as Kafka's tool does", () => {
  const long = { topic: "orders.payment.completed.events.v1", partition: 1, offset: 7 };
  assert.equal(
    formatOffsets([["g", [...offsets, long]]], { hasGroups: false }),
    'orders,0,2\n"orders.payment.completed.events.v1",1,7\n',
  );
});

test("quotes, spaces, delimiters and empty cells do not change the offsets", () => {
  for (const text of [
    '"orders","0","2"',
    " orders , 0 , 2 \n\n",
    ",,\norders,0,2\n",
    "g,orders,0,2",
    "orders;0;2;",
    "orders\t0\t2",
  ]) {
    assert.deepEqual(parsed(text), [["g", offsets]], text);
  }
});

test("an invalid row is reported with its file and line", () => {
  for (const row of ["orders;0;2", "orders,0,1.2E+3", "topic,partition,offset", "x,g,orders,0,2"]) {
    assert.throws(() => parsed(`orders,0,2\n${row}\n`), /a\.csv line 2: found/, row);
  }
  assert.throws(() => parsed('"orders,0,2\n'), /a\.csv is not valid CSV/);
});

test("any group name survives export and import, and is never a spreadsheet formula", async () => {
  const names = fc.string({ unit: fc.constantFrom(...`a,"' =+-@\n\t주`.split("")), minLength: 1 });
  const survives = fc.property(names, (groupId) => {
    const text = formatOffsets([[groupId, offsets]], { hasGroups: true });
    assert.doesNotMatch(text, /^"?[=+\-@\t]/);
    assert.deepEqual(parsed(text, []), [[groupId, offsets]]);
  });
  await fc.assert(survives, { numRuns: 500 });
});
