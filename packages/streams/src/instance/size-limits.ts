import { isTooLarge } from "@naru/client/parts";
import { varintBytes } from "@naru/protocol";
import type { OutputRecord } from "../stream-record.ts";

/** A limit is forgotten after this time, because an operator may have raised it. */
const LIMIT_AGE_MS_MAX = 60_000;

/**
 * The record sizes that topics have rejected. A rejection aborts the transaction, so a stream of
 * oversized results could otherwise prevent every commit.
 */
export class SizeLimits {
  readonly #limits = new Map<string, { bytes: number; error: Error; atMs: number }>();
  readonly #isCompressed: boolean;

  constructor({ isCompressed }: { readonly isCompressed: boolean }) {
    this.#isCompressed = isCompressed;
  }

  get isEmpty(): boolean {
    return this.#limits.size === 0;
  }

  learn(record: OutputRecord, error: Error, nowMs: number): void {
    // A broker limits the compressed size, which says nothing about other records.
    const isFromBroker = (error as { broker?: unknown }).broker !== undefined;
    if (!isTooLarge(error) || (this.#isCompressed && isFromBroker)) return;

    const bytes = sizeOf(record);
    if (bytes <= (this.#limits.get(record.topic)?.bytes ?? Infinity))
      this.#limits.set(record.topic, { bytes, error, atMs: nowMs });
  }

  /** Returns the error of a rejected record that was no larger than this one, if any. */
  rejectionOf(record: OutputRecord, nowMs: number): Error | undefined {
    for (const [topic, { atMs }] of this.#limits)
      if (nowMs >= atMs + LIMIT_AGE_MS_MAX) this.#limits.delete(topic);

    const limit = this.#limits.get(record.topic);
    return limit !== undefined && sizeOf(record) >= limit.bytes ? limit.error : undefined;
  }
}

/** Includes the length prefixes. The key and value must be serialized. */
function sizeOf({ key, value, headers }: OutputRecord): number {
  const parts = [key, value, ...(headers ?? []).flat()] as (string | Uint8Array | null)[];
  return parts
    .map((part) => Buffer.byteLength(part ?? ""))
    .reduce((sum, bytes) => sum + varintBytes(bytes) + bytes, varintBytes(headers?.length ?? 0));
}
