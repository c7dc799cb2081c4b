import { nearestKey } from "@naru/config";
import { keyHash } from "../key-hash.ts";
import { crc32, fnv1a } from "./hashes.ts";
import type { PartitionerFactory } from "./partitioner.ts";
import {
  HashPartitioner,
  RandomPartitioner,
  RoundRobinPartitioner,
} from "./simple-partitioners.ts";
import { StickyPartitioner } from "./sticky-partitioner.ts";
import { UniformBytesPartitioner } from "./uniform-bytes-partitioner.ts";

/** The built-in partitioners by name, compatible with those of Java and librdkafka. */
export const partitioners = {
  default: (random, settings) => new UniformBytesPartitioner(random, settings),
  sticky: (random) => new StickyPartitioner(random, { ignoresKeys: false }),
  uniformSticky: (random) => new StickyPartitioner(random, { ignoresKeys: true }),
  roundRobin: (random) => new RoundRobinPartitioner(random),
  random: (random) => new RandomPartitioner(random),
  consistent: () => new HashPartitioner(crc32, { random: undefined, isEmptyKeyNull: true }),
  consistentRandom: (random) => new HashPartitioner(crc32, { random, isEmptyKeyNull: true }),
  murmur2: () => new HashPartitioner(keyHash, { random: undefined, isEmptyKeyNull: false }),
  murmur2Random: (random) => new HashPartitioner(keyHash, { random, isEmptyKeyNull: false }),
  fnv1a: () => new HashPartitioner(fnv1a, { random: undefined, isEmptyKeyNull: false }),
  fnv1aRandom: (random) => new HashPartitioner(fnv1a, { random, isEmptyKeyNull: false }),
} as const satisfies Record<string, PartitionerFactory>;

/** The name of a built-in partitioner. */
export type PartitionerName = keyof typeof partitioners;

/** Java's partitioner classes. `RandomPartitioner` does not exist in Kafka, but users write it. */
const classes: Readonly<Record<string, PartitionerName>> = {
  DefaultPartitioner: "sticky",
  UniformStickyPartitioner: "uniformSticky",
  RoundRobinPartitioner: "roundRobin",
  RandomPartitioner: "random",
};

/** Returns the partitioner for a name or a Java class name, with or without its package. */
export function partitionerNamed(text: string): PartitionerFactory | undefined {
  const name = classes[text.slice(text.lastIndexOf(".") + 1)] ?? text;
  return Object.hasOwn(partitioners, name) ? partitioners[name as PartitionerName] : undefined;
}

/** Returns the error message for an unknown partitioner name. */
export function unknownPartitionerMessage(text: string): string {
  const names = Object.keys(partitioners);
  const nearest = nearestKey(text, names);
  const hint = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
  return (
    `partitionerClass is ${text}, expected one of ${names.join(", ")}, the name of a ` +
    `Java partitioner class, or a function.${hint}`
  );
}
