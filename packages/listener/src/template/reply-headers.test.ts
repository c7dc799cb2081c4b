import assert from "node:assert/strict";
import { test } from "node:test";
import type { RecordHeaders } from "@naru/client";
import { replyHeaders, errorHeaders, errorOf, replyAddressOf } from "./reply-headers.ts";

type Written = Readonly<Record<string, string | Uint8Array | null>>;

function asRead(written: Written): RecordHeaders {
  const pairs = Object.entries(written).map(([name, value]): [string, Buffer | null] => [
    name,
    value === null ? null : Buffer.from(value as string),
  ]);
  return Object.assign(pairs, { get: (name: string) => new Map(pairs).get(name) });
}

test("the reply partition is parsed as an int32 (Spring) or as decimal text (NestJS)", () => {
  const partitions: [string | Uint8Array | null, number | undefined][] = [
    [new Uint8Array([0, 0, 1, 2]), 258],
    ["0", 0],
    ["12", 12],
    ["1234", 1_234],
    ["none", 0x6e6f6e65],
    ["", undefined],
    [null, undefined],
  ];
  for (const [partition, expected] of partitions) {
    const address = replyAddressOf(
      asRead({ kafka_correlationId: "1", kafka_replyTopic: "r", kafka_replyPartition: partition }),
    );
    assert.equal(address?.partition, expected);
  }
});

test("a record without a correlation id or a reply topic is not a request", () => {
  assert.equal(replyAddressOf(asRead({ kafka_correlationId: "1" })), undefined);
  assert.equal(replyAddressOf(asRead({ kafka_replyTopic: "r" })), undefined);
});

test("the correlation id is returned unchanged, even if it is binary", () => {
  const correlationId = Buffer.from([0, 0xff, 0xfe, 0x80]);
  const address = replyAddressOf(
    asRead({ kafka_correlationId: correlationId, kafka_replyTopic: "r" }),
  );
  const [[name, value]] = replyHeaders(address!) as [[string, Buffer]];
  assert.equal(name, "kafka_correlationId");
  assert.deepEqual(value, correlationId);
});

test("an error reply keeps the error's name, and a NestJS error object becomes the cause", () => {
  const address = { topic: "r", partition: undefined, correlationId: "1" };
  const sent = errorHeaders(address, new RangeError("too far")) as [string, string][];
  const error = errorOf(asRead(Object.fromEntries(sent)));
  assert.deepEqual(
    [error?.name, error?.message, error?.cause],
    ["RangeError", "too far", undefined],
  );
  const ofNest = errorOf(asRead({ "kafka_nest-err": '{"status":"error","message":"no"}' }));
  assert.deepEqual([ofNest?.name, ofNest?.message], ["Error", "no"]);
  assert.deepEqual(ofNest?.cause, { status: "error", message: "no" });
  assert.equal(errorOf(asRead({ "kafka_nest-err": "just text" }))?.message, "just text");
  assert.equal(errorOf(asRead({})), undefined);
});
