import type { SeededRandom } from "@naru/harness/seeded-random";
import { calls } from "@naru/harness/wire/calls";
import { type BatchPlan, build, codecs, randomRecords, withCrc } from "./batches.ts";
import type { BrokerSide } from "./broker-side.ts";
import { createCommonTopic } from "./common-topic.ts";
import type { BrokerPair } from "./broker-pair.ts";
import type { Scenario } from "./scenario.ts";
import { compareBatches } from "./whole-partition.ts";

const STEPS = 60;
const TIMEOUT_MS = 10_000;
const HEADER_BYTES = 61;
const DAY_MS = 86_400_000;
const UNCOMPRESSED = 0;
/** The configuration of each topic in a run. */
const topicConfigs: readonly Readonly<Record<string, string>>[] = [
  {},
  { "message.timestamp.type": "LogAppendTime" },
  { "message.timestamp.before.max.ms": "3600000", "message.timestamp.after.max.ms": "60000" },
  { "max.message.bytes": "400" },
];

/** Produces valid and corrupted batches to topics with different limits. */
export const plainProduce: Scenario = {
  name: "produce",
  async run(pair, random, scope) {
    const names = topicConfigs.map((_, index) => `${scope.topic}-${index}`);
    for (const [index, name] of names.entries()) {
      await createCommonTopic(pair, {
        name,
        configs: { "retention.ms": "-1", ...topicConfigs[index] },
      });
    }
    const diverged = new Set<string>();
    for (let step = 0; step < STEPS; step += 1) {
      const inSync = names.filter((name) => !diverged.has(name));
      if (inSync.length > 0) await produceOnce(pair, { random, names: inSync, diverged });
    }
    for (const name of names) {
      if (!diverged.has(name)) await compareBatches(pair, { topic: name, partition: 0 });
    }
  },
};

interface PartitionBatch {
  readonly topic: string;
  readonly partition: number;
  readonly records: Uint8Array | null;
  readonly description: string;
}

interface Run {
  readonly random: SeededRandom;
  readonly names: readonly string[];
  /** Topics whose logs have diverged because only one broker accepted a batch. They are skipped. */
  readonly diverged: Set<string>;
}

async function produceOnce(pair: BrokerPair, { random, names, diverged }: Run): Promise<void> {
  const version = random.between(3, 13);
  const batches = randomBatches(random, names);
  pair.step(batches.map(({ topic, description }) => `${topic} ${description}`).join(", "));
  const acks = random.chance(0.05) ? random.pick([2, -2, 100]) : random.pick([-1, 1]);
  const [naruResponse, kafkaResponse] = await pair.send(
    calls.produce,
    version,
    (side: BrokerSide) => ({
      transactionalId: null,
      acks,
      timeoutMs: TIMEOUT_MS,
      topicData: batches.map(({ topic, partition, records }) => ({
        ...(version >= 13 ? { topicId: side.topicId(topic) } : { name: topic }),
        partitionData: [{ index: partition, records }],
      })),
    }),
  );
  for (const { topic } of batches) {
    const [naruResult, kafkaResult] = pair.sides.map((side, index) => {
      const response = index === 0 ? naruResponse : kafkaResponse;
      return response?.responses.some(
        ({ name, topicId, partitionResponses }) =>
          (name === topic || topicId === side.topicId(topic)) &&
          partitionResponses[0]?.errorCode === 0,
      );
    });
    if (naruResult !== kafkaResult) diverged.add(topic);
  }
}

/**
 * Returns batches for one or two topics. A batch with a bad magic byte, length or codec is sent
 * alone, because it makes Apache Kafka fail the whole request.
 */
function randomBatches(random: SeededRandom, names: readonly string[]): PartitionBatch[] {
  if (random.chance(0.8)) return [randomBatch(random, random.pick(names))];
  const batches = random.sample(names, 2).map((topic) => randomBatch(random, topic));
  const fatalBatch = batches.find(({ description }) => /field at (8|16) |codec/.test(description));
  if (fatalBatch !== undefined) return [fatalBatch];
  return batches[0]!.topic === batches[1]?.topic ? [batches[0]!] : batches;
}

function randomBatch(random: SeededRandom, name: string): PartitionBatch {
  const topic = random.chance(0.03) ? random.pick(["no such topic", "not-there", ""]) : name;
  const partition = random.chance(0.03) ? random.pick([1, -1, 7]) : 0;
  return { topic, partition, ...recordsFor(random) };
}

/**
 * Returns valid or corrupted records. They are never null, because Kafka 4.3.1 would not respond.
 */
function recordsFor(random: SeededRandom): { records: Uint8Array; description: string } {
  if (random.chance(0.03))
    return { records: new Uint8Array(random.pick([0, 5])), description: "nothing" };
  const plan = planFor(random);
  const records = build(plan);
  const { compression, timestampType } = plan.options;
  const name = `${compression} ${timestampType} at ${plan.records[0]!.timestamp}`;
  const kind = random.next();
  if (kind < 0.35) return { records, description: name };
  if (kind < 0.75) {
    const bad = corrupt(random, records);
    const hasValidCrc = random.chance(0.7);
    if (hasValidCrc) withCrc(bad.records);
    return {
      ...bad,
      description: `${name}: ${bad.description}${hasValidCrc ? ", CRC right" : ""}`,
    };
  }
  if (kind < 0.82) {
    const bytes = random.below(records.length);
    return { records: records.slice(0, bytes), description: `${name}: cut to ${bytes}` };
  }
  if (kind < 0.9)
    return { records: concatBytes(records, build(planFor(random))), description: `${name} twice` };
  if (kind < 0.94) {
    const bytes = random.below(records.length);
    return {
      records: concatBytes(records, records.slice(0, bytes)),
      description: `${name} and ${bytes} bytes`,
    };
  }
  const codec = random.pick([5, 6, 7]);
  return { records: withCrc(withCodec(records, codec)), description: `${name} as codec ${codec}` };
}

function planFor(random: SeededRandom): BatchPlan {
  const nowMs = Date.now();
  const timeMs = random.pick([
    nowMs,
    nowMs,
    nowMs,
    nowMs - 2 * 3_600_000,
    nowMs + 30 * 60_000,
    nowMs + 10 * DAY_MS,
    nowMs - 400 * DAY_MS,
    0,
    -1,
  ]);
  const spreadMs = timeMs <= 0 ? 0 : 1_000;
  const count = random.between(1, 4);
  const valueBytesMax = random.chance(0.2) ? 500 : 40;
  return {
    records: randomRecords(random, { count, timeMs, spreadMs, valueBytesMax }),
    options: {
      compression: random.chance(0.25) ? random.pick(codecs) : "none",
      timestampType: random.chance(0.06) ? "LogAppendTime" : "CreateTime",
      ...(random.chance(0.05) ? { isControl: true } : {}),
    },
  };
}

/** The offset and size of each batch header field, with values to corrupt it with. */
const fields = [
  { at: 0, bytes: 8, values: [1, -1, 2 ** 40] },
  { at: 8, bytes: 4, values: [0, 1, 13, 14, 48, 49, -1, 10_000_000] },
  { at: 12, bytes: 4, values: [0, 5, -7] },
  { at: 16, bytes: 1, values: [0, 1, 3, -1] },
  { at: 17, bytes: 4, values: [0, 12345] },
  { at: 21, bytes: 2, values: [8, 32, 64, 128, 0x7f00, 1, 2, 3, 4] },
  { at: 23, bytes: 4, values: [0, 1, 5, -1, 0x7fff_ffff] },
  { at: 27, bytes: 8, values: [0, -1, -2, 1000] },
  { at: 35, bytes: 8, values: [0, -1, -2, 1000, 99_999_999_999_999] },
  { at: 43, bytes: 8, values: [0, -2, 5] },
  { at: 51, bytes: 2, values: [0, 1, -2] },
  { at: 53, bytes: 4, values: [0, -2, 5] },
  { at: 57, bytes: 4, values: [0, 1, 2, 5, -1, 0x7fff_ffff] },
] as const;
const ATTRIBUTES_AT = 21;

function corrupt(
  random: SeededRandom,
  bytes: Uint8Array,
): { records: Uint8Array; description: string } {
  const records = bytes.slice();
  if (random.chance(0.4) && !isCompressed(records)) {
    // Corrupt one byte of the records, such as a length, a delta or a key.
    const at = HEADER_BYTES + random.below(records.length - HEADER_BYTES);
    const value = random.pick([0, 1, 2, 0x7f, 0x80, 0xff, (records[at]! + 2) % 256]);
    const description = `byte ${at} ${records[at]} is ${value}`;
    records[at] = value;
    return { records, description };
  }
  const field = random.pick(fields);
  const value = random.pick<number>(field.values);
  writeField(records, { at: field.at, bytes: field.bytes, value });
  return { records, description: `field at ${field.at} is ${value}` };
}

function isCompressed(bytes: Uint8Array): boolean {
  return (bytes[ATTRIBUTES_AT + 1]! & 7) !== UNCOMPRESSED;
}

function writeField(bytes: Uint8Array, field: { at: number; bytes: number; value: number }): void {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const { at, value } = field;
  if (field.bytes === 1) view.setInt8(at, value);
  else if (field.bytes === 2) view.setInt16(at, value);
  else if (field.bytes === 4) view.setInt32(at, value);
  else view.setBigInt64(at, BigInt(value));
}

function withCodec(bytes: Uint8Array, codec: number): Uint8Array {
  const copy = bytes.slice();
  copy[ATTRIBUTES_AT + 1] = (copy[ATTRIBUTES_AT + 1]! & ~7) | codec;
  return copy;
}

function concatBytes(...parts: readonly Uint8Array[]): Uint8Array {
  return new Uint8Array(Buffer.concat(parts));
}
