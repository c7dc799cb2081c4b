import assert from "node:assert/strict";
import { test } from "node:test";
import type { Row, Write } from "./storage.ts";
import { firstRows, readInPages, WriteLayer } from "./write-layer.ts";

const rowOf = (key: string, value = "old"): Row => ({ key, value, timestamp: 0 });

test("a layer's size is its keys and values plus 64 bytes per entry", () => {
  const layer = new WriteLayer<Write>();
  const sizes = [
    () => layer.put(rowOf("key", "12345")),
    () => layer.put(rowOf("key", "1")),
    () => layer.put({ key: "gone", value: null, timestamp: 0 }),
    () => layer.delete("absent"),
    () => layer.delete("key"),
  ].map((step) => {
    step();
    return layer.sizeBytes;
  });
  assert.deepEqual(sizes, [72, 68, 136, 136, 68]);
  assert.equal(layer.get("key"), undefined);
});

test("a WriteLayer applies its updates, deletes and inserts to the stored rows, in key order", () => {
  const layer = new WriteLayer<Write>();
  for (const key of ["a", "d", "h"]) layer.put(rowOf(key, "new"));
  for (const key of ["c", "e", "i"]) layer.put({ key, value: null, timestamp: 0 });
  const below = ["b", "d", "e", "f"].map((key) => rowOf(key));
  assert.deepEqual(
    [...layer.overlay(below, { from: "" })],
    [rowOf("a", "new"), rowOf("b"), rowOf("d", "new"), rowOf("f"), rowOf("h", "new")],
  );
});

test("a range is read in pages that grow to 512 rows, and each row is returned once", () => {
  const rows = Array.from({ length: 1_200 }, (_, index) => rowOf(String(1_000 + index)));
  const pageSizes: number[] = [];
  const found = readInPages(
    ({ from, to }, count) => {
      const inRange = rows.filter(({ key }) => from <= key && key < to!);
      const page = firstRows(inRange, count);
      pageSizes.push(page.length);
      return page;
    },
    { from: "1001", to: "2199" },
  );
  assert.deepEqual([...found], rows.slice(1, -1));
  assert.deepEqual(pageSizes, [8, 32, 128, 512, 512, 6]);
});
