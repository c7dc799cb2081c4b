import { RecordBatch, RecordReader } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import type { Formats, Search, ShownRecord } from "../api.ts";
import type { Chunk } from "./fetch-chunk.ts";
import { RecordDecoder, type RawRecord } from "./record-decoder.ts";
import { filterOf } from "./record-filter.ts";
import { schemaDecoders } from "./schema-decoders.ts";
import type { Schemas } from "./schema-registry.ts";
import { openedRecord, shownRecord, type Opened } from "./shown-record.ts";

const HEADERS_MAX = 1_000;
const WARNINGS_MAX = 3;

/** Which records are wanted, and how they are read. */
export interface SieveOrder extends Formats, Pick<Search, "topic" | "mode" | "filter"> {
  /**
   * The first or the last `limit` matches as lines of a list, or the first with all that it has.
   */
  readonly keeps: "first" | "last" | "whole";
  readonly limit: number;
}

export interface Sifted {
  /** By offset. */
  readonly records: ShownRecord[];
  readonly opened: Opened | undefined;
  /** Of the first and the last record that was looked at, matching or not. */
  readonly firstMs: number | undefined;
  readonly lastMs: number | undefined;
  readonly warnings: readonly string[];
  /** With these schemas another run would decode more. */
  readonly missingSchemaIds: readonly number[];
}

/** Finds the matching records of a chunk. `schemas` is undefined without a registry. */
export async function sift({
  order,
  chunk,
  schemas,
}: {
  order: SieveOrder;
  chunk: Chunk;
  schemas: Schemas | undefined;
}): Promise<Sifted> {
  const warnings = new Set<string>();
  const warn = (warning: string): void => {
    if (warnings.size < WARNINGS_MAX) warnings.add(warning);
  };
  const decoder = new RecordDecoder(order, schemas && (await schemaDecoders(schemas)));
  const matches = filterOf(order, decoder, warn);
  const kept: RawRecord[] = [];
  let firstMs: number | undefined;
  let lastMs: number | undefined;
  for (const record of recordsOf(chunk, warn)) {
    firstMs ??= record.timestampMs;
    lastMs = record.timestampMs;
    if (!matches(record)) continue;
    if (kept.push(record) > order.limit) kept.shift();
    if (kept.length === order.limit && order.keeps !== "last") break;
  }
  const records = kept.map((record) => shownRecord(record, decoder));
  const opened =
    order.keeps === "whole" && kept.length > 0 ? openedRecord(kept[0]!, decoder) : undefined;
  return {
    records,
    opened,
    firstMs,
    lastMs,
    warnings: [...warnings],
    missingSchemaIds: [...decoder.missingSchemaIds],
  };
}

/** A batch that is damaged, or opens to more than its budget, is told of and skipped. */
function* recordsOf(
  { bytes, batches, partition, low, high }: Chunk,
  warn: (warning: string) => void,
): Generator<RawRecord> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  for (const { position, transaction } of batches) {
    const batch = RecordBatch.at(buffer, position);
    try {
      if (!batch.crcIsValid)
        warn(
          `Partition ${partition}: the batch at offset ${batch.baseOffset} has a wrong CRC, so its records may be damaged.`,
        );
      const reader = new RecordReader(batch);
      while (reader.next() && reader.offset < high) {
        if (reader.offset < low) continue;
        const { offset, timestamp: timestampMs, key, value, headerCount } = reader;
        yield {
          partition,
          offset,
          timestampMs,
          key,
          value,
          headerCount,
          headers: reader.firstHeaders(HEADERS_MAX),
          transaction,
        };
      }
    } catch (error) {
      warn(`Partition ${partition}: ${messageOf(error)}`);
    }
  }
}

export const sieveJob = {
  moduleUrl: new URL("./sieve.job.ts", import.meta.url).href,
  exportName: "sift",
  run: sift,
};
