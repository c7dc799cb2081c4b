// A cache of recently decoded short strings and UUIDs. A client sends the same client id and topic
// in every request. A cached string is cheaper than a new one, and its Map hash is already
// computed. This matters in the small request and commit benchmarks.
//
// The cache is direct-mapped: a hash of the bytes selects one slot, and a miss overwrites it.
import { asBuffer } from "./node-buffer.ts";
import { UUID_BYTES, uuidFromBytes, ZERO_UUID } from "./uuid.ts";

const SLOTS = 512;
const TEXT_BYTES_MAX = 32;

const texts = Array.from({ length: SLOTS }, () => "");
/** Initialized to the zero UUID, to match the zeros in `uuidBytes`. */
const uuids = Array.from({ length: SLOTS }, () => ZERO_UUID);
const uuidBytes = new Uint8Array(SLOTS * UUID_BYTES);

/** Decodes UTF-8 from `start` to `end`. Invalid sequences are replaced, as in Java. */
export function textAt(bytes: Uint8Array, start: number, end: number): string {
  if (end - start > TEXT_BYTES_MAX) return asBuffer(bytes).utf8Slice(start, end);
  const slot = slotOf(bytes, start, end);
  const recent = texts[slot]!;
  let isSame = recent.length === end - start;
  for (let at = start; isSame && at < end; at += 1) {
    isSame = bytes[at]! < 0x80 && bytes[at] === recent.charCodeAt(at - start);
  }
  return isSame ? recent : (texts[slot] = asBuffer(bytes).utf8Slice(start, end));
}

/** Returns the 16 bytes at `start` as a UUID in Kafka's text form. */
export function uuidAt(bytes: Uint8Array, start: number): string {
  const slot = slotOf(bytes, start, start + UUID_BYTES);
  let differences = 0;
  for (let index = 0; index < UUID_BYTES; index += 1) {
    differences |= uuidBytes[slot * UUID_BYTES + index]! ^ bytes[start + index]!;
    uuidBytes[slot * UUID_BYTES + index] = bytes[start + index]!;
  }
  if (differences === 0) return uuids[slot]!;
  return (uuids[slot] = uuidFromBytes(bytes, start));
}

function slotOf(bytes: Uint8Array, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at += 1) hash = (Math.imul(hash, 31) + bytes[at]!) | 0;
  return hash & (SLOTS - 1);
}
