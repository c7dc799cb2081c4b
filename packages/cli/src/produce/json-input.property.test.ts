// Goal: `consume --json` piped into `produce --input-format json` copies records exactly.
// Method: write and read the records with the client, so that only the copy uses the commands.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type ConsumerRecord } from "@naru/client";
import { bySize } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import * as fc from "fast-check";
import { CommandRig } from "../command.fixture.ts";
import { parseJsonLine } from "./json-line.ts";

const PARTITION_COUNT = 3;
const awkward = fc.constantFrom(
  "",
  " ",
  "null",
  "\ufeffa",
  "\r\n",
  "\u2028",
  "\0",
  "\ufffd",
  '"\\',
  "__proto__",
);
const text = fc.oneof(awkward, fc.string({ unit: "binary" }));
const bytes: fc.Arbitrary<Buffer> = fc.oneof(
  text.map((each) => Buffer.from(each)),
  fc.uint8Array().map((each) => Buffer.from(each)),
);
const payload = fc.option(bytes, { freq: 4 });

const anyRecord = fc.record(
  {
    partition: fc.nat(PARTITION_COUNT - 1),
    timestamp: fc.oneof(fc.constantFrom(-1, 0), fc.integer({ min: 1, max: 4e12 })),
    key: fc.oneof(payload, fc.constant(Buffer.from("frequent"))),
    value: payload,
    headers: fc.array(fc.tuple(fc.oneof(fc.constant("twice"), text), payload), { maxLength: 4 }),
  },
  { noNullPrototype: true },
);
type Content = typeof anyRecord extends fc.Arbitrary<infer Value> ? Value : never;

const rig = await CommandRig.start({
  "num.partitions": PARTITION_COUNT,
  "log.retention.ms": -1,
  "log.message.timestamp.after.max.ms": 4e12,
});
const kafka = new Kafka({ runtime: rig.sim, logger: silentLogger });
const producer = kafka.producer();
let topicCount = 0;

function contentOf({ partition, timestamp, key, value, headers }: ConsumerRecord): Content {
  return { partition, timestamp, key, value, headers: headers.map(([name, each]) => [name, each]) };
}

/** Returns the records of a copy, by partition and offset. */
async function copyOf(records: readonly Content[], flags: string): Promise<Content[]> {
  const [source, target] = [`t${topicCount++}`, `t${topicCount++}`];
  await rig.sim.run(producer.send(records.map((record) => ({ ...record, topic: source }))));

  const { out } = await rig.line(`consume ${source} --from-beginning --exit-at-end --json`);
  const { code, err } = await rig.line(`produce ${target} --input-format json ${flags}`, out);
  assert.deepEqual({ code, err }, { code: 0, err: "" });

  return rig.sim.run(async () => {
    await using consumer = kafka.consumer({ topics: [target], autoOffsetReset: "earliest" });
    const copied: Content[] = [];
    for await (const batch of consumer.batches({ until: "end" }))
      copied.push(...batch.records.map(contentOf));
    return byPartition(copied);
  });
}

function byPartition(records: readonly Content[]): Content[] {
  return records.toSorted((a, b) => a.partition - b.partition);
}

const topicContent = fc.array(anyRecord, { minLength: 1, maxLength: 40, size: "max" });
const copyRuns = { numRuns: bySize({ small: 3, medium: 60, large: 500 }) };

test("a copy with --keep-partitions has the same records in the same partitions and order", () =>
  fc.assert(
    fc.property(topicContent, async (records) => {
      assert.deepEqual(await copyOf(records, "--keep-partitions"), byPartition(records));
    }),
    copyRuns,
  ));

test("a copy that is partitioned again keeps the order of each key", () =>
  fc.assert(
    fc.property(topicContent, async (records) => {
      const keyed = records.map((each) => ({
        ...each,
        key: each.key ?? Buffer.of(),
        partition: 1,
      }));
      const byKey = (all: readonly Content[]): object[] =>
        all.map((each) => ({ ...each, partition: 0 })).toSorted((a, b) => a.key!.compare(b.key!));

      assert.deepEqual(byKey(await copyOf(keyed, "--batch-size 200")), byKey(keyed));
    }),
    copyRuns,
  ));

const VALID_LINE = Buffer.from(
  '{"timestamp":5,"keyBase64":"/w==","value":"é\\n","headers":[{"key":"a","value":null}]}',
);
const fieldName = fc.constantFrom(
  "key",
  "keyBase64",
  "value",
  "valueBase64",
  "headers",
  "timestamp",
  "decoded",
);
const anyField = fc.oneof(
  fc.jsonValue(),
  fc.base64String(),
  fc.array(fc.dictionary(fieldName, fc.jsonValue())),
);
const anyLine = fc.oneof(
  fc.uint8Array(),
  fc
    .dictionary(fieldName, anyField)
    .map((fields) => Buffer.from(JSON.stringify({ value: "", ...(fields as object) }))),
  fc
    .tuple(fc.nat(VALID_LINE.length), fc.nat(3), fc.uint8Array({ maxLength: 2 }))
    .map(([at, cut, added]) =>
      Buffer.concat([VALID_LINE.subarray(0, at), added, VALID_LINE.subarray(at + cut)]),
    ),
);

test("any line is either read without loss, or rejected with an expected error", async () => {
  const check = (line: Uint8Array): void => {
    let parsed: ReturnType<typeof parseJsonLine>;
    try {
      parsed = parseJsonLine(line);
    } catch (error) {
      return assert.equal((error as Error).constructor, Error);
    }

    const lineText = Buffer.from(line).toString().trim();
    if (parsed === undefined) return assert.equal(lineText, "");
    const fields = JSON.parse(lineText);
    for (const part of ["key", "value"] as const) {
      const base64 = fields[`${part}Base64`];
      const read: string | null =
        parsed[part] &&
        Buffer.from(parsed[part]).toString(base64 === undefined ? "utf8" : "base64");
      assert.equal(read, base64 ?? fields[part] ?? null);
    }
    assert.equal(parsed.headers.length, fields.headers?.length ?? 0);
  };

  await fc.assert(fc.property(anyLine, check), {
    numRuns: bySize({ small: 300, medium: 2_000, large: 300_000 }),
  });
});
