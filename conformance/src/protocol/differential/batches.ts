import {
  type BatchOptions,
  type CompressionType,
  RecordBatch,
  type RecordToWrite,
} from "@naru/protocol";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { batchOf } from "@naru/harness/wire/topic";

/** The contents of a batch, before a broker-specific producer id is applied. */
export interface BatchPlan {
  readonly records: readonly RecordToWrite[];
  readonly options: BatchOptions;
}

export const codecs: readonly CompressionType[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const CRC_AT = 17;

const textEncoder = new TextEncoder();

export interface RecordChoices {
  readonly count: number;
  /** The centre of the range of timestamps. */
  readonly timeMs: number;
  /** Maximum distance of a timestamp from `timeMs`. */
  readonly spreadMs?: number;
  readonly valueBytesMax?: number;
}

/** Returns random records with unordered timestamps. */
export function randomRecords(random: SeededRandom, choices: RecordChoices): RecordToWrite[] {
  const { count, timeMs, spreadMs = 1_000, valueBytesMax = 60 } = choices;
  return Array.from({ length: count }, (_, index) => ({
    timestamp: timeMs + random.between(-spreadMs, spreadMs),
    key: random.chance(0.3) ? null : textEncoder.encode(`key ${random.below(5)}`),
    value: random.chance(0.1)
      ? null
      : textEncoder.encode(`${index} `.padEnd(random.below(valueBytesMax) + 2, "abc")),
    headers: random.chance(0.2)
      ? [{ key: `h${random.below(3)}`, value: random.chance(0.3) ? null : textEncoder.encode("v") }]
      : [],
  }));
}

export function build(plan: BatchPlan, options: BatchOptions = {}): Uint8Array {
  return batchOf(plan.records, { ...plan.options, ...options });
}

/** Recomputes the CRC of a batch whose bytes were modified. */
export function withCrc(bytes: Uint8Array): Uint8Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  view.setUint32(CRC_AT, RecordBatch.at(bytes).computeCrc());
  return bytes;
}
