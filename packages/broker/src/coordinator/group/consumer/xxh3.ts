/**
 * XXH3-64 with seed 0, which Kafka uses for a group's metadata hash. This implementation favours
 * clarity over speed, because it runs only when metadata changes.
 *
 * There are separate code paths for inputs of up to 16, 128 and 240 bytes, and for longer ones. All
 * mix 64-bit words of the input with words of a fixed secret. Numbers are unsigned, and reads are
 * little-endian.
 * https://github.com/Cyan4973/xxHash/blob/dev/doc/xxhash_spec.md
 */
const SECRET = new DataView(
  Uint8Array.from(
    Buffer.from(
      "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f" +
        "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c" +
        "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8" +
        "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364" +
        "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e" +
        "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e",
      "hex",
    ),
  ).buffer,
);

const PRIME32_1 = 0x9e3779b1n;
const PRIME32_2 = 0x85ebca77n;
const PRIME32_3 = 0xc2b2ae3dn;
const PRIME64_1 = 0x9e3779b185ebca87n;
const PRIME64_2 = 0xc2b2ae3d27d4eb4fn;
const PRIME64_3 = 0x165667b19e3779f9n;
const PRIME64_4 = 0x85ebca77c2b2ae63n;
const PRIME64_5 = 0x27d4eb2f165667c5n;
const PRIME_MX1 = 0x165667919e3779f9n;
const PRIME_MX2 = 0x9fb21c651e98df25n;

const STRIPE_BYTES = 64;
/** Stripes per block. Each stripe advances 8 bytes in the secret, until the secret's end. */
const STRIPES_PER_BLOCK = (SECRET.byteLength - STRIPE_BYTES) / 8;

/** Returns the hash of `input` as an unsigned 64-bit integer. */
export function xxh3(input: DataView): bigint {
  const length = input.byteLength;
  if (length === 0) return avalancheOfXxh64(word(SECRET, 56) ^ word(SECRET, 64));
  if (length <= 3) return hashTo3(input);
  if (length <= 8) return hashTo8(input);
  if (length <= 16) return hashTo16(input);
  if (length <= 128) return hashTo128(input);
  if (length <= 240) return hashTo240(input);
  return hashLong(input);
}

function hashTo3(input: DataView): bigint {
  const length = input.byteLength;
  const first = BigInt(input.getUint8(0));
  const middle = BigInt(input.getUint8(length >> 1));
  const last = BigInt(input.getUint8(length - 1));
  const combined = (first << 16n) | (middle << 24n) | last | (BigInt(length) << 8n);
  return avalancheOfXxh64(combined ^ halfWord(SECRET, 0) ^ halfWord(SECRET, 4));
}

function hashTo8(input: DataView): bigint {
  const length = input.byteLength;
  const combined = halfWord(input, length - 4) + (halfWord(input, 0) << 32n);
  let hash = combined ^ word(SECRET, 8) ^ word(SECRET, 16);
  hash ^= rotateLeft(hash, 49n) ^ rotateLeft(hash, 24n);
  hash = toUint64(hash * PRIME_MX2);
  hash ^= (hash >> 35n) + BigInt(length);
  hash = toUint64(hash * PRIME_MX2);
  return hash ^ (hash >> 28n);
}

function hashTo16(input: DataView): bigint {
  const length = input.byteLength;
  const low = word(input, 0) ^ word(SECRET, 24) ^ word(SECRET, 32);
  const high = word(input, length - 8) ^ word(SECRET, 40) ^ word(SECRET, 48);
  return avalanche(toUint64(BigInt(length) + swapBytes(low) + high + multiplyAndFold(low, high)));
}

/** Hashes 17 to 128 bytes, as pairs of 16-byte chunks taken from both ends. */
function hashTo128(input: DataView): bigint {
  const length = input.byteLength;
  let hash = BigInt(length) * PRIME64_1;
  for (let pair = (length - 1) >> 5; pair >= 0; pair -= 1) {
    hash += mix16(input, pair * 16, pair * 32);
    hash += mix16(input, length - (pair + 1) * 16, pair * 32 + 16);
  }
  return avalanche(toUint64(hash));
}

function hashTo240(input: DataView): bigint {
  const length = input.byteLength;
  let hash = BigInt(length) * PRIME64_1;
  for (let at = 0; at < 128; at += 16) hash += mix16(input, at, at);
  hash = avalanche(toUint64(hash));
  for (let at = 128; at + 16 <= length; at += 16) hash += mix16(input, at, at - 128 + 3);
  hash += mix16(input, length - 16, 136 - 17);
  return avalanche(toUint64(hash));
}

function hashLong(input: DataView): bigint {
  const length = input.byteLength;
  const lanes = [
    PRIME32_3,
    PRIME64_1,
    PRIME64_2,
    PRIME64_3,
    PRIME64_4,
    PRIME32_2,
    PRIME64_5,
    PRIME32_1,
  ];

  // The last stripe is hashed separately: it may overlap the one before.
  const stripeCount = Math.floor((length - 1) / STRIPE_BYTES);
  for (let stripe = 0; stripe < stripeCount; stripe += 1) {
    const stripeInBlock = stripe % STRIPES_PER_BLOCK;
    accumulate(lanes, input, { at: stripe * STRIPE_BYTES, secretAt: stripeInBlock * 8 });
    if (stripeInBlock === STRIPES_PER_BLOCK - 1) scramble(lanes);
  }
  const lastSecretAt = SECRET.byteLength - STRIPE_BYTES - 7;
  accumulate(lanes, input, { at: length - STRIPE_BYTES, secretAt: lastSecretAt });

  let hash = BigInt(length) * PRIME64_1;
  for (let lane = 0; lane < 8; lane += 2) {
    const secretAt = 11 + lane * 8;
    hash += multiplyAndFold(
      lanes[lane]! ^ word(SECRET, secretAt),
      lanes[lane + 1]! ^ word(SECRET, secretAt + 8),
    );
  }

  return avalanche(toUint64(hash));
}

function accumulate(
  lanes: bigint[],
  input: DataView,
  { at, secretAt }: { at: number; secretAt: number },
): void {
  for (let lane = 0; lane < 8; lane += 1) {
    const value = word(input, at + lane * 8);
    const keyed = value ^ word(SECRET, secretAt + lane * 8);
    const neighbour = lane ^ 1;
    lanes[neighbour] = toUint64(lanes[neighbour]! + value);
    lanes[lane] = toUint64(lanes[lane]! + (keyed & 0xffff_ffffn) * (keyed >> 32n));
  }
}

function scramble(lanes: bigint[]): void {
  const secretAt = SECRET.byteLength - STRIPE_BYTES;
  for (const [lane, value] of lanes.entries()) {
    const keyed = value ^ (value >> 47n) ^ word(SECRET, secretAt + lane * 8);
    lanes[lane] = toUint64(keyed * PRIME32_1);
  }
}

/** Mixes 16 bytes of the input with 16 bytes of the secret. */
function mix16(input: DataView, at: number, secretAt: number): bigint {
  return multiplyAndFold(
    word(input, at) ^ word(SECRET, secretAt),
    word(input, at + 8) ^ word(SECRET, secretAt + 8),
  );
}

/** Multiplies to 128 bits and XORs the two halves. */
function multiplyAndFold(a: bigint, b: bigint): bigint {
  const product = a * b;
  return toUint64(product) ^ (product >> 64n);
}

function avalanche(value: bigint): bigint {
  const hash = toUint64((value ^ (value >> 37n)) * PRIME_MX1);
  return hash ^ (hash >> 32n);
}

/** The final mix of XXH64, which the shortest inputs still use. */
function avalancheOfXxh64(value: bigint): bigint {
  let hash = toUint64((value ^ (value >> 33n)) * PRIME64_2);
  hash = toUint64((hash ^ (hash >> 29n)) * PRIME64_3);
  return hash ^ (hash >> 32n);
}

function rotateLeft(value: bigint, bits: bigint): bigint {
  return toUint64(value << bits) | (value >> (64n - bits));
}

function swapBytes(value: bigint): bigint {
  const bytes = new DataView(new ArrayBuffer(8));
  bytes.setBigUint64(0, value);
  return bytes.getBigUint64(0, true);
}

function toUint64(value: bigint): bigint {
  return BigInt.asUintN(64, value);
}

function word(bytes: DataView, at: number): bigint {
  return bytes.getBigUint64(at, true);
}

function halfWord(bytes: DataView, at: number): bigint {
  return BigInt(bytes.getUint32(at, true));
}
