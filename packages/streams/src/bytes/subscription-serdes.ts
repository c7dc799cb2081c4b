/**
 * The values of the internal topics of a foreign-key join (KIP-213), in Java's formats:
 *
 *   subscription   01  instruction(1)  hash(16)  primary key  primary partition(4)
 *   response       00                  hash(16)  foreign value
 *
 * The first byte is the version. Its highest bit is set if the hash is absent. Subscriptions of
 * version 0, from Kafka 3.3 and earlier, have no partition. A foreign value of zero bytes cannot be
 * distinguished from a missing row.
 */
import type { Serde } from "@naru/client";
import { crc32c } from "@naru/protocol";
import { BytesReader } from "./bytes-reader.ts";
import { bufferOf, bytesOf, int32, type Bytes } from "./bytes.ts";
import { serializeSync, type AnySerde } from "./codec.ts";
import { registerWrapper } from "./prepared-serde.ts";

/** In the order of their codes. "subscribe" gets a response only if the foreign row exists. */
const INSTRUCTIONS = [
  "unsubscribe",
  "unsubscribeAndRespond",
  "subscribeAndRespond",
  "subscribe",
] as const;
const NO_HASH = 0x80;
const HASH_BYTES = 16;

export type Instruction = (typeof INSTRUCTIONS)[number];

/** The request of a left row for the row that its foreign key refers to. */
export interface Subscription {
  readonly instruction: Instruction;
  /** The hash of the left row's value, or null if the row was deleted. */
  readonly hash: Bytes | null;
  readonly primaryKey: Bytes;
  readonly primaryPartition: number | undefined;
}

/** A foreign row, for the left row whose value has this hash. */
export interface SubscriptionResponse extends Pick<Subscription, "hash"> {
  readonly foreignValue: unknown;
  /** The CRC of the serialized response. Set by deserialization, and not stored. */
  readonly checksum?: number;
}

/** The serde of keys that are already serialized. */
export const rawSerde: Serde<Bytes> = { serialize: bufferOf, deserialize: bytesOf };

export const subscriptionSerde: Serde<Subscription> = {
  serialize({ instruction, hash, primaryKey, primaryPartition }) {
    const [version, tail] = primaryPartition === undefined ? [0, ""] : [1, int32(primaryPartition)];
    const code = String.fromCharCode(INSTRUCTIONS.indexOf(instruction));
    return bufferOf(versionByte(version, hash) + code + (hash ?? "") + primaryKey + tail);
  },
  deserialize(bytes) {
    const { version, hashBytes } = readVersion(bytes, 1);
    const instruction = INSTRUCTIONS[bytes.readUInt8(1)];
    if (instruction === undefined)
      throw new RangeError(`a subscription has instruction ${bytes[1]}, expected 0 to 3.`);

    const reader = new BytesReader(bytes.toString("latin1", 2));
    return {
      instruction,
      hash: reader.take(hashBytes) || null,
      primaryKey: reader.take(bytes.length - 2 - hashBytes - (version === 0 ? 0 : 4)),
      primaryPartition: version === 0 ? undefined : reader.int32(),
    };
  },
};

/** Returns the serde of responses whose foreign values use `inner`. */
export function responseSerde(inner: AnySerde): Serde<SubscriptionResponse> {
  return registerWrapper<Serde<SubscriptionResponse>>(inner, {
    serialize({ hash, foreignValue }, to) {
      const value = foreignValue === null ? "" : bytesOf(serializeSync(inner, foreignValue, to));
      return bufferOf(versionByte(0, hash) + (hash ?? "") + value);
    },
    deserialize(bytes, from) {
      const valueAt = 1 + readVersion(bytes, 0).hashBytes;
      return {
        hash: bytes.toString("latin1", 1, valueAt) || null,
        checksum: crc32c(bytes),
        foreignValue:
          bytes.length > valueAt ? inner.deserialize(bytes.subarray(valueAt), from) : null,
      };
    },
  });
}

function versionByte(version: number, hash: Bytes | null): Bytes {
  return String.fromCharCode(hash === null ? version | NO_HASH : version);
}

function readVersion(bytes: Buffer, versionMax: number): { version: number; hashBytes: number } {
  const first = bytes.readUInt8(0);
  const version = first & ~NO_HASH;
  if (version > versionMax)
    throw new RangeError(
      `a foreign-key join's record has version ${version}, expected at most ${versionMax}.`,
    );
  return { version, hashBytes: first === version ? HASH_BYTES : 0 };
}
