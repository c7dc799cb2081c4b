import { RecordBatch, RecordReader } from "@naru/protocol";
import { jobUrl, messageOf } from "@naru/runtime";
import type { SchemaId } from "@naru/schema-registry/tools";
import type { Formats, Search, ShownRecord } from "../api.ts";
import type { Chunk } from "./fetch-chunk.ts";
import { RecordDecoder, type RawRecord } from "./record-decoder.ts";
import { filterOf } from "./record-filter.ts";
import { schemaDecoders } from "./schema-decoders.ts";
import type { Schemas } from "./topic-schemas.ts";
import { toFullRecord, toRecordSummary, type FullRecord } from "./record-details.ts";

const HEADERS_MAX = 1_000;
const WARNINGS_MAX = 3;

/** The filter and the formats to decode records with. */
export interface FilterRequest extends Formats, Pick<Search, "topic" | "mode" | "filter"> {
  /** Keep the first or last `limit` matches as list rows, or the first match with full details. */
  readonly keeps: "first" | "last" | "whole";
  readonly limit: number;
}

export interface FilterResult {
  /** The matches, sorted by offset. */
  readonly records: ShownRecord[];
  readonly opened: FullRecord | undefined;
  /** The timestamps of the first and last scanned record, matching or not. */
  readonly firstMs: number | undefined;
  readonly lastMs: number | undefined;
  readonly warnings: readonly string[];
  /** Schemas that a second run needs to decode more records. */
  readonly missingSchemaIds: readonly SchemaId[];
}

/** Finds the matching records of a chunk. `schemas` is undefined without a registry. */
export async function filterChunk({
  request,
  chunk,
  schemas,
}: {
  request: FilterRequest;
  chunk: Chunk;
  schemas: Schemas | undefined;
}): Promise<FilterResult> {
  const warnings = new Set<string>();
  const warn = (warning: string): void => {
    if (warnings.size < WARNINGS_MAX) warnings.add(warning);
  };
  const decoder = new RecordDecoder(request, schemas && (await schemaDecoders(schemas)));
  const matches = filterOf(request, decoder, warn);

  const kept: RawRecord[] = [];
  let firstMs: number | undefined;
  let lastMs: number | undefined;
  for (const record of recordsOf(chunk, warn)) {
    firstMs ??= record.timestampMs;
    lastMs = record.timestampMs;
    if (!matches(record)) continue;
    if (kept.push(record) > request.limit) kept.shift();
    if (kept.length === request.limit && request.keeps !== "last") break;
  }

  const records = kept.map((record) => toRecordSummary(record, decoder));
  const opened =
    request.keeps === "whole" && kept.length > 0 ? toFullRecord(kept[0]!, decoder) : undefined;
  return {
    records,
    opened,
    firstMs,
    lastMs,
    warnings: [...warnings],
    missingSchemaIds: [...decoder.missingSchemaIds],
  };
}

/** Yields the records of a chunk. Reports and skips a corrupt or oversized batch. */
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
          `Partition ${partition}: the batch at offset ${batch.baseOffset} failed its CRC ` +
            "check, so its records may be corrupt.",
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

export const filterJob = {
  moduleUrl: jobUrl("./filter.job.ts", import.meta.url),
  exportName: "filterChunk",
  run: filterChunk,
};
