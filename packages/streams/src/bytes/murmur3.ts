import type { Bytes } from "./bytes.ts";

/** The seed of Kafka Streams. */
const SEED = 104_729n;
const C1 = 0x87c3_7b91_1142_53d5n;
const C2 = 0x4cf5_ad43_2745_937fn;
const BLOCK_BYTES = 16;

/** Returns the 128-bit x64 MurmurHash3 of the bytes, as two big-endian halves. */
export function murmur3(bytes: Bytes): Bytes {
  const tailAt = bytes.length - (bytes.length % BLOCK_BYTES);
  const padded = Buffer.from(bytes.padEnd(tailAt + BLOCK_BYTES, "\0"), "latin1");
  const view = new DataView(padded.buffer, padded.byteOffset, padded.length);
  const mixK1 = (at: number): bigint =>
    toUint64(rotate(toUint64(view.getBigUint64(at, true) * C1), 31n) * C2);
  const mixK2 = (at: number): bigint =>
    toUint64(rotate(toUint64(view.getBigUint64(at + 8, true) * C2), 33n) * C1);

  let h1 = SEED;
  let h2 = SEED;
  for (let at = 0; at < tailAt; at += BLOCK_BYTES) {
    h1 = toUint64((rotate(h1 ^ mixK1(at), 27n) + h2) * 5n + 0x52dc_e729n);
    h2 = toUint64((rotate(h2 ^ mixK2(at), 31n) + h1) * 5n + 0x3849_5ab5n);
  }
  h1 ^= mixK1(tailAt) ^ BigInt(bytes.length);
  h2 ^= mixK2(tailAt) ^ BigInt(bytes.length);

  [h1, h2] = [avalanche(toUint64(h1 + h2)), avalanche(toUint64(h1 + 2n * h2))];
  view.setBigUint64(0, h1 + h2);
  view.setBigUint64(8, h1 + 2n * h2);
  return padded.toString("latin1", 0, BLOCK_BYTES);
}

function avalanche(value: bigint): bigint {
  const round1 = toUint64((value ^ (value >> 33n)) * 0xff51_afd7_ed55_8ccdn);
  const round2 = toUint64((round1 ^ (round1 >> 33n)) * 0xc4ce_b9fe_1a85_ec53n);
  return round2 ^ (round2 >> 33n);
}

function rotate(value: bigint, bits: bigint): bigint {
  return toUint64((value << bits) | (value >> (64n - bits)));
}

function toUint64(value: bigint): bigint {
  return BigInt.asUintN(64, value);
}
