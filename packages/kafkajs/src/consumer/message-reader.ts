import { headerNameAt, type FetchedChunk } from "@naru/client/parts";
import {
  producerIdOf,
  ProtocolError,
  RecordCursor,
  VarintCursor,
  type RecordBatch,
} from "@naru/protocol";
import type { IHeaders, KafkaMessage } from "../../types/index.js";
import { asBuffer } from "../as-buffer.ts";
import { customCodec } from "../compression-codecs.ts";
import { translate } from "../errors/translate.ts";

/** Converts one partition's fetched data to KafkaJS messages, one at a time. */
export class MessageReader {
  readonly fetchOffset: number;
  /** The offset after the fetched data, including markers and aborted records. */
  readonly endOffset: number;
  /** Whether the data starts with a marker or with aborted records. */
  isFirstSkipped = false;
  /** The offset of the message that `next` last returned. */
  offset = -1;
  readonly #chunk: FetchedChunk;
  /** Remaining batches in reverse order. `records` is set if a custom codec decompressed them. */
  readonly #batches: { batch: RecordBatch; records: Uint8Array | undefined }[] = [];
  #currentBatch: OpenBatch | undefined;

  constructor(chunk: FetchedChunk) {
    this.#chunk = chunk;
    this.fetchOffset = chunk.nextOffset;
    this.endOffset = chunk.scan().offset;
  }

  /** Validates the batches and runs custom codecs. Must be called before `next`. */
  async prepare(): Promise<void> {
    const chunk = this.#chunk;
    try {
      let batch = chunk.nextBatch();
      this.isFirstSkipped = chunk.nextOffset > this.fetchOffset;
      for (; batch !== undefined; batch = chunk.nextBatch()) {
        if (batch.count === 0) continue;
        const codec = customCodec(batch.compressionCodec);
        this.#batches.push({
          batch,
          records: codec && (await codec().decompress(asBuffer(batch.recordsBytes))),
        });
      }
    } catch (error) {
      throw translate(error);
    }
    this.#batches.reverse();
  }

  /** Returns the next message, or undefined after the last one. */
  next(): KafkaMessage | undefined {
    try {
      for (;;) {
        while (this.#currentBatch?.advance() === true) {
          this.offset = this.#currentBatch.offset;
          if (this.offset >= this.fetchOffset) return this.#currentBatch.message();
        }
        const next = this.#batches.pop();
        if (next === undefined) return undefined;
        this.#currentBatch = new OpenBatch(
          next.batch,
          asBuffer(next.records ?? this.#chunk.recordsOf(next.batch)),
        );
      }
    } catch (error) {
      throw translate(error);
    }
  }
}

class OpenBatch {
  offset = -1;
  readonly #bytes: Buffer;
  readonly #cursor: RecordCursor;
  readonly #context: ReturnType<typeof contextOf>;
  readonly #baseOffset: number;
  readonly #baseTimestamp: number;
  #remainingCount: number;
  /** Caches the timestamp string, which is expensive and usually shared by adjacent records. */
  #timestampDelta = 0;
  #timestamp: string;

  constructor(batch: RecordBatch, bytes: Buffer) {
    this.#bytes = bytes;
    this.#cursor = new RecordCursor(bytes);
    this.#context = contextOf(batch);
    this.#baseOffset = batch.baseOffset;
    this.#baseTimestamp = batch.baseTimestamp;
    this.#remainingCount = batch.count;
    this.#timestamp = this.#context.firstTimestamp;
  }

  advance(): boolean {
    if (this.#remainingCount <= 0) return false;
    if (!this.#cursor.next()) {
      throw new ProtocolError(
        "CORRUPT_MESSAGE",
        `a record of the batch at offset ${this.#baseOffset} cannot be read, ${this.#cursor.fault ?? "it is missing"}.`,
      );
    }
    this.#remainingCount -= 1;
    this.offset = this.#baseOffset + this.#cursor.offsetDelta;
    return true;
  }

  /**
   * Returns a plain object with all KafkaJS fields, since applications spread and mutate messages.
   */
  message(): KafkaMessage {
    const { keyAt, keyLength, valueAt, valueLength, headerCount, timestampDelta } = this.#cursor;
    const batchContext = this.#context;
    if (timestampDelta !== this.#timestampDelta) {
      this.#timestampDelta = timestampDelta;
      this.#timestamp = String(this.#baseTimestamp + timestampDelta);
    }

    const message = {
      magicByte: batchContext.magicByte,
      attributes: 0,
      timestamp:
        batchContext.timestampType === LOG_APPEND_TIME
          ? batchContext.maxTimestamp
          : this.#timestamp,
      offset: String(this.offset),
      key: this.#view(keyAt, keyLength),
      value: this.#view(valueAt, valueLength),
      headers: headerCount === 0 ? {} : this.#headers(),
      isControlRecord: false,
      batchContext,
    };
    return message;
  }

  #view(at: number, length: number): Buffer | null {
    return length < 0 ? null : this.#bytes.subarray(at, at + length);
  }

  #headers(): IHeaders {
    const varints = new VarintCursor(this.#bytes, this.#cursor.headersAt);
    let headers: Record<string, Buffer | Buffer[]> = {};

    for (let index = 0; index < this.#cursor.headerCount; index += 1) {
      const nameLength = varints.varint();
      const name = headerNameAt(this.#bytes, varints.position, nameLength);
      varints.skip(nameLength);

      const length = varints.varint();
      const value = this.#view(varints.position, length)!;
      varints.skip(Math.max(0, length));

      const existing = headers[name];
      if (existing === undefined) headers[name] = value;
      // An inherited name such as "__proto__" must be defined, not assigned.
      else if (!Object.hasOwn(headers, name)) headers = { ...headers, [name]: value };
      else if (Array.isArray(existing)) existing.push(value);
      else headers[name] = [existing, value];
    }
    return headers;
  }
}

const LOG_APPEND_TIME = 1;

function contextOf(batch: RecordBatch) {
  return {
    firstOffset: String(batch.baseOffset),
    firstTimestamp: String(batch.baseTimestamp),
    partitionLeaderEpoch: batch.partitionLeaderEpoch,
    inTransaction: batch.isTransactional,
    isControlBatch: false,
    lastOffsetDelta: batch.lastOffsetDelta,
    producerId: String(producerIdOf(batch)),
    producerEpoch: batch.producerEpoch,
    firstSequence: batch.baseSequence,
    maxTimestamp: String(batch.maxTimestamp),
    timestampType: batch.timestampType === "LogAppendTime" ? LOG_APPEND_TIME : 0,
    magicByte: batch.magic,
  };
}
