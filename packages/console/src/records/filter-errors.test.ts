import assert from "node:assert/strict";
import { test } from "node:test";
import { filterErrors } from "./filter-errors.ts";

test("all unknown names in an expression are reported with their column and a suggestion", () => {
  assert.deepEqual(filterErrors('record.partiton == 1 && recort.key.startWith("a")'), [
    "Column 8: unknown field 'partiton'. Did you mean 'partition'?",
    "Column 25: unknown variable 'recort'. Did you mean 'record'?",
    "Column 36: unknown function 'startWith'. Did you mean 'startsWith'?",
  ]);
});

test("an expression must be well formed and have a boolean type", () => {
  assert.match(filterErrors("record.key = 1")[0]!, /^Column 12: /);
  assert.match(filterErrors("1 + 1")[0]!, /type int, expected true or false/);
  assert.deepEqual(
    filterErrors("has(record.key) && record.value.items.exists(i, type(i) == string)"),
    [],
  );
});

test("syntax, type and name errors are reported for each condition", () => {
  const columnsOf = (expression: string): string[] =>
    filterErrors(expression).map((fault) => fault.split(":")[0]!);
  assert.deepEqual(columnsOf('record.key = "&&" && (1 + "a" == 2 || record.ofset > 1)'), [
    "Column 12",
    "Column 23",
    "Column 46",
  ]);
  assert.equal(columnsOf("record.value.all(i, i > 1 && i < 5) && record.key = 1").length, 1);
  assert.equal(columnsOf("true && true ? true || false : record.ofset").length, 1);
  assert.equal(columnsOf("1 && true").length, 1);
});
