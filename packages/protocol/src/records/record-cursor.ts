/**
 * Iterates over uncompressed records in place.
 *
 *   ┌────────┬──────┬─────────┬────────┬────────┬─────┬────────┬───────┬────────┬─ ─ ─
 *   │ length │ attr │ tsDelta │ offset │ keyLen │ key │ valLen │ value │ count  │ headers ...
 *   │ varint │ 1 B  │ varlong │ varint │ varint │     │ varint │       │ varint │
 *   └────────┴──────┴─────────┴────────┴────────┴─────┴────────┴───────┴────────┴─ ─ ─
 *   header: keyLen varint (never negative), key, valueLen varint, value
 *
 * A negative key or value length means null. Kafka writes -1, but accepts any negative length. The
 * attributes are unused. After `next()`, the cursor's fields hold the positions and lengths of the
 * record's parts. Nothing is allocated per record.
 *
 * Invariant: a record's fields fill exactly its length. Otherwise, `next()` returns false and
 * `fault` describes the error. At the regular end of the input, `fault` stays undefined.
 */
import { VarintCursor } from "./varint.ts";

/** The length that encodes null. */
export const NULL_LENGTH = -1;

/** Iterates over the records of an uncompressed or decompressed batch. */
export class RecordCursor {
  readonly bytes: Uint8Array;
  timestampDelta = 0;
  offsetDelta = 0;
  keyAt = 0;
  /** Negative when the key is null. */
  keyLength = NULL_LENGTH;
  valueAt = 0;
  /** Negative when the value is null. */
  valueLength = NULL_LENGTH;
  headersAt = 0;
  headerCount = 0;
  fault: string | undefined;

  readonly #varints: VarintCursor;
  readonly #end: number;

  constructor(bytes: Uint8Array, position = 0, end: number = bytes.length) {
    this.bytes = bytes;
    this.#varints = new VarintCursor(bytes, position, end);
    this.#end = end;
  }

  /** The position of the next record. */
  get position(): number {
    return this.#varints.position;
  }

  /** Whether all bytes were read. */
  get isAtEnd(): boolean {
    return this.#varints.position >= this.#end;
  }

  /** Advances to the next record. Returns false at the end of the input or at a corrupt record. */
  next(): boolean {
    const varints = this.#varints;
    if (this.fault !== undefined || varints.position >= this.#end) return false;

    const length = varints.varint();
    if (varints.failed) return this.#fail("its length is cut off or too long");
    const recordEnd = varints.position + length;
    if (length < 0 || recordEnd > this.#end) {
      return this.#fail(`its length is ${length}, with ${this.#end - varints.position} bytes left`);
    }

    varints.end = recordEnd;
    varints.skip(1);
    this.timestampDelta = varints.varlong();
    this.offsetDelta = varints.varint();
    this.keyLength = varints.varint();
    this.keyAt = varints.position;
    if (this.keyLength > 0) varints.skip(this.keyLength);
    this.valueLength = varints.varint();
    this.valueAt = varints.position;
    if (this.valueLength > 0) varints.skip(this.valueLength);
    this.headerCount = varints.varint();
    this.headersAt = varints.position;
    if (this.headerCount !== 0 && !this.#skipHeaders(recordEnd)) return false;

    if (varints.failed) return this.#fail("its parts go beyond its length");
    if (varints.position !== recordEnd) {
      return this.#fail(`${recordEnd - varints.position} bytes are left after its headers`);
    }
    varints.end = this.#end;
    return true;
  }

  #skipHeaders(recordEnd: number): boolean {
    const varints = this.#varints;
    const count = this.headerCount;
    // Bound the count by the remaining bytes, so that a corrupt count cannot cause a long loop.
    if (count < 0 || count > recordEnd - varints.position) {
      return this.#fail(`it has ${count} headers in ${recordEnd - varints.position} bytes`);
    }
    for (let index = 0; index < count; index += 1) {
      varints.skip(varints.varint());
      const valueLength = varints.varint();
      if (valueLength > 0) varints.skip(valueLength);
      if (varints.failed) return this.#fail(`header ${index} goes beyond the record`);
    }
    return true;
  }

  #fail(problem: string): false {
    this.fault = problem;
    return false;
  }
}
