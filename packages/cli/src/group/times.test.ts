import assert from "node:assert/strict";
import { test } from "node:test";
import { isoTime, parseTimeMs } from "./times.ts";

test("unambiguous spellings of one time give the same result", () => {
  for (const text of [
    "2020-03-04",
    "2020-03-04T00:00Z",
    "2020-03-04 00:00:00z",
    "2020-03-04T09:00:00.000+09",
    "2020-03-04T09:00:00,000+0900",
    "2020-03-03T18:30:00.000000-05:30",
    "2020/3/4 00:00 UTC",
    " 2020.03.04 09:00:00 +09:00 ",
    "Wed, 04 Mar 2020 00:00:00 GMT",
    "March 4, 2020 00:00 UTC",
  ]) {
    assert.equal(isoTime(parseTimeMs(text) ?? 0), "2020-03-04T00:00:00.000Z", text);
  }
});

test("a date whose day and month could be swapped, or that does not exist, is rejected", () => {
  const rejected = [
    "04.03.2020",
    "3/4/2020",
    "04-03-20",
    "+2",
    "5 6",
    "Mar 4",
    "mar 2020",
    "orders 2020",
  ];
  for (const text of [
    ...rejected,
    "2021-02-29T00:00:00Z",
    "2020-13-01",
    "2020-03-04T25:00:00",
    "30 Feb 2020",
  ]) {
    assert.equal(parseTimeMs(text), undefined, text);
  }
});
