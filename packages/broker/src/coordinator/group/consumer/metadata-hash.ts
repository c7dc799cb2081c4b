import { uuidToBytes } from "@naru/protocol";
import type { SubscribedTopic } from "../topics-view.ts";
import { xxh3 } from "./xxh3.ts";

/** The version of the layout below, hashed as the first byte of each topic. */
const TOPIC_HASH_VERSION = 0;

/**
 * Returns a hash of a group's subscribed topics, including their partitions and racks, or 0n if
 * there are none. A change in the hash triggers a new assignment. The hash matches Kafka's, so a
 * group keeps its assignment when its coordinator moves between Naru and Kafka.
 *
 *   group:      the hash of each topic (i64), sorted by topic name
 *   topic:      i8 0 | id, two i64 | name | i32 partition count | partition ...
 *   partition:  i32 index | for each rack, sorted: i32 length | rack
 *
 * All numbers are little-endian. A string is UTF-16LE, followed by its length (i32) in code units.
 */
export function metadataHash(topics: Iterable<SubscribedTopic>): bigint {
  const sorted = [...topics].toSorted((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
  if (sorted.length === 0) return 0n;
  const hashes = new DataView(new ArrayBuffer(sorted.length * 8));
  for (const [at, topic] of sorted.entries()) hashes.setBigInt64(at * 8, topicHash(topic), true);
  return BigInt.asIntN(64, xxh3(hashes));
}

/** Caches topic hashes by object identity. A topic that changes becomes a new object. */
const hashCache = new WeakMap<SubscribedTopic, bigint>();

function topicHash(topic: SubscribedTopic): bigint {
  let hash = hashCache.get(topic);
  if (hash === undefined) {
    hash = computeTopicHash(topic);
    hashCache.set(topic, hash);
  }
  return hash;
}

function computeTopicHash(topic: SubscribedTopic): bigint {
  const { id, name, partitionCount } = topic;
  const partitions = Array.from({ length: partitionCount }, (_, partition) => [
    int32(partition),
    ...topic
      .racksOf(partition)
      .toSorted()
      .flatMap((rack) => [int32(rack.length), encodeString(rack)]),
  ]);
  const bytes = Buffer.concat([
    Uint8Array.of(TOPIC_HASH_VERSION),
    encodeUuid(uuidToBytes(id)),
    encodeString(name),
    int32(partitionCount),
    ...partitions.flat(),
  ]);
  return xxh3(new DataView(bytes.buffer, bytes.byteOffset, bytes.length));
}

/** Encodes the two 64-bit halves of a UUID as little-endian numbers. */
function encodeUuid(id: Uint8Array): Uint8Array {
  const [high, low] = [id.subarray(0, 8), id.subarray(8)];
  return Buffer.concat([high.toReversed(), low.toReversed()]);
}

function encodeString(value: string): Uint8Array {
  return Buffer.concat([Buffer.from(value, "utf16le"), int32(value.length)]);
}

function int32(value: number): Uint8Array {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}
