import { keyHash } from "@naru/client/parts";
import type { Random } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import type { ICustomPartitioner } from "../../types/index.js";
import { formatArgument } from "../errors/check.ts";

export type Partitioner = ReturnType<ICustomPartitioner>;

const POSITIVE_MASK = 0x7fff_ffff;

/**
 * Uses the explicit partition, else the key's hash, else round-robin over partitions with a leader.
 */
export function partitionerOf(
  random: Random,
  hash: (key: Uint8Array | string) => number = keyHash,
): Partitioner {
  const roundRobinCounters = new Map<string, number>();
  return ({ topic, partitionMetadata: all, message: { partition = null, key = null } }) => {
    if (partition !== null) return partition;
    if (key !== null) return hash(ArrayBuffer.isView(key) ? key : formatArgument(key)) % all.length;
    const counter = roundRobinCounters.get(topic) ?? Math.floor(random.next() * all.length);
    roundRobinCounters.set(topic, (counter + 1) & POSITIVE_MASK);
    const availablePartitions = all.every(hasLeader) ? all : all.filter(hasLeader);
    return (
      availablePartitions[counter % availablePartitions.length]?.partitionId ?? counter % all.length
    );
  };
}

const DefaultPartitioner: ICustomPartitioner = () => partitionerOf(nodeRuntime().random);
const LegacyPartitioner: ICustomPartitioner = () => partitionerOf(nodeRuntime().random, legacyHash);

export const Partitioners = {
  DefaultPartitioner,
  LegacyPartitioner,
  JavaCompatiblePartitioner: DefaultPartitioner,
};

function hasLeader({ leader }: { leader: number }): boolean {
  return leader >= 0;
}

/**
 * murmur2 with the two bugs of KafkaJS 1, on which the partitions of existing keys depend. Products
 * are computed in floating point and lose their low bits. A partial last word is mixed in twice, as
 * a word and as the tail.
 */
function legacyHash(key: Uint8Array | string): number {
  const multiplier = 0x5bd1_e995;
  const bytes = typeof key === "string" ? Buffer.from(key) : key;
  let hash = 0x9747_b28c ^ bytes.length;
  let word = 0;
  for (let at = 0; at < bytes.length; at += 4) {
    word = 0;
    for (let byte = 3; byte >= 0; byte -= 1) word = (word << 8) | (bytes[at + byte] ?? 0);
    const product = word * multiplier;
    hash = (hash * multiplier) ^ ((product ^ (product >>> 24)) * multiplier);
  }
  if (bytes.length % 4 !== 0) hash = (hash ^ word) * multiplier;
  hash = (hash ^ (hash >>> 13)) * multiplier;
  return (hash ^ (hash >>> 15)) & POSITIVE_MASK;
}
