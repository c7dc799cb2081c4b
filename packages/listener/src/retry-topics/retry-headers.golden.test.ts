import assert from "node:assert/strict";
import * as fs from "node:fs";
import { test } from "node:test";
import type { RawRecord } from "../delivery/delivery.ts";
import { attemptOf, dueMsOf, firstWrittenMs, headersOfCopy, type Header } from "./retry-headers.ts";

const captured = new Map<string, Header[]>();
for (const line of fs
  .readFileSync(new URL("testdata/spring-headers.txt", import.meta.url), "utf8")
  .split("\n")) {
  if (line.startsWith("#") || line === "") continue;
  if (!line.startsWith("  ")) captured.set(line, []);
  else {
    const [name = "", hex = ""] = line.trim().split(" ");
    [...captured.values()].at(-1)!.push([name, Buffer.from(hex, "hex")]);
  }
}
const [first, dead] = [captured.get("email.send-retry-100")!, captured.get("email.send.dlt")!];

/** The source record of the captured Spring headers. */
const timestamp = valueOf(first, "kafka_original-timestamp").readBigInt64BE();
const record = { topic: "email.send", partition: 2, offset: 0, timestamp: Number(timestamp) };
const failure = { name: "Error", message: "not yet", stack: "Error: not yet" };

test("forwarded records have Spring's headers in the same order, byte for byte, plus naru_group", () => {
  const hops = dead.flatMap(([name, value]) =>
    name === "retry_topic-backoff-timestamp" ? [dueMsOf(recordWith([[name, value]]))!] : [],
  );
  assert.equal(hops.length, 5);
  let headers: Header[] = [];
  for (const [index, dueMs] of hops.entries()) {
    headers = headersOfCopy(recordWith(headers), {
      groupId: "email-send-group",
      topic: "email.send.dlt",
      attempt: index + 2,
      failure,
      dueMs,
      isFirst: index === 0,
    });
    if (index === 0) assert.deepEqual(comparable(headers), comparable(first));
  }
  assert.deepEqual(comparable(headers), comparable(dead));
  assert.equal(String(valueOf(headers, "naru_group")), "email.send.dlt email-send-group");
});

test("headers written by Spring are decoded", () => {
  assert.equal(attemptOf(recordWith(dead)), 6);
  assert.equal(firstWrittenMs(recordWith(dead)), record.timestamp);
  assert.ok(dueMsOf(recordWith(dead))! > record.timestamp);
});

test("malformed headers are treated as missing", () => {
  const attempts = (hex: string): number =>
    attemptOf(recordWith([["retry_topic-attempts", Buffer.from(hex, "hex")]]));
  assert.deepEqual(["03", "00000000", "ffffffff", "00008000", ""].map(attempts), [3, 1, 1, 1, 1]);
  const due = (hex: string): number | undefined =>
    dueMsOf(recordWith([["retry_topic-backoff-timestamp", Buffer.from(hex, "hex")]]));
  assert.deepEqual(["05", "ff", "", "000000000000000001"].map(due), [5, -1, undefined, undefined]);
});

function recordWith(headers: readonly Header[]): RawRecord {
  const get = (name: string): Buffer | null | undefined =>
    headers.findLast(([each]) => each === name)?.[1];
  const all = Object.assign([...headers], { get });
  return { ...record, timestampType: "CreateTime", headers: all } as unknown as RawRecord;
}

function valueOf(headers: readonly Header[], name: string): Buffer {
  return headers.find(([each]) => each === name)![1]!;
}

/** Formats headers for comparison. Omits `naru_group` and the values of the exception headers. */
function comparable(headers: readonly Header[]): string[] {
  return headers
    .filter(([name]) => name !== "naru_group")
    .map(([name, value]) => {
      return name.startsWith("kafka_exception-") ? name : `${name} ${value?.toString("hex")}`;
    });
}
