// Fuzzes the parts of the serdes that read bytes or text themselves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import { toError } from "@naru/runtime";
import * as fc from "fast-check";
import { avroFormat } from "./avro/avro-codec.ts";
import { decimalBytes, decimalText } from "./avro/decimal.ts";
import { codecRig, record } from "./codec.fixture.ts";
import { readMessageIndexes, readSchemaId, writeSchemaId } from "./wire-format.ts";

const RUNS = { numRuns: 1_000 };
/** Small bytes are valid counts and branches, so the input gets past the first field. */
const noise = fc
  .array(
    fc.oneof(
      { arbitrary: fc.constantFrom(0, 0, 1, 2, 2, 4), weight: 6 },
      { arbitrary: fc.nat(255), weight: 1 },
    ),
    { maxLength: 60, size: "max" },
  )
  .map((bytes) => Buffer.from(bytes));

function unlessRejected<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    assert.notEqual(toError(error).name, "TypeError", toError(error).stack ?? "");
    return undefined;
  }
}

test("a schema identifier round-trips", async () => {
  await fc.assert(
    fc.property(
      fc.oneof(fc.nat(), fc.uuid()),
      fc.array(fc.nat(100_000), { minLength: 1 }),
      (id, indexes) => {
        const bytes = writeSchemaId(id, indexes);
        assert.deepEqual(
          [readSchemaId(bytes), readMessageIndexes(bytes)],
          [id, { indexes, end: bytes.length }],
        );
      },
    ),
    RUNS,
  );
});

test("random bytes are rejected as a schema identifier, or parsed without reading past the end", async () => {
  await fc.assert(
    fc.property(noise, (bytes) => {
      if (unlessRejected(() => readSchemaId(bytes)) === undefined) return;
      assert.ok((unlessRejected(() => readMessageIndexes(bytes).end) ?? 0) <= bytes.length);
    }),
    RUNS,
  );
});

test("longs of every magnitude agree with Protobuf's sint64, which has the same encoding", async () => {
  const { write, read } = codecRig(avroFormat, "long");
  await fc.assert(
    fc.property(fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.bigInt(0n, 63n), (bits, shift) => {
      const hex = write(bits >> shift);
      assert.equal(read(hex), bits >> shift);
      assert.equal(new BinaryReader(Buffer.from(hex, "hex")).sint64(), bits >> shift);
    }),
    RUNS,
  );
});

test("decimal text is rejected or keeps its value", async () => {
  const texts = fc.string({ unit: fc.constantFrom(..."0012589.-e ".split("")) });
  await fc.assert(
    fc.property(texts, fc.nat(5), fc.constantFrom(undefined, 1, 3), (text, scale, size) => {
      const bytes = decimalBytes(text, { precision: 12, scale, size });
      return bytes === undefined || Number(decimalText(bytes, scale)) === Number(text);
    }),
    RUNS,
  );
});

test("random Avro data is rejected or round-trips", async () => {
  const { write, read } = codecRig(
    avroFormat,
    record("R", {
      id: "long",
      price: { type: "bytes", logicalType: "decimal", scale: 2 },
      day: { type: "int", logicalType: "date" },
      notes: { type: "map", values: ["null", "string", "long"] },
      children: { type: "array", items: ["null", "R", record("S", {})] },
    }),
  );
  let readCount = 0;
  await fc.assert(
    fc.property(noise, (bytes) => {
      const value = unlessRejected(() => read(bytes.toString("hex")));
      if (value === undefined) return;
      readCount += 1;
      assert.deepEqual(read(write(value)), value);
    }),
    RUNS,
  );
  assert.ok(readCount > 20);
});
