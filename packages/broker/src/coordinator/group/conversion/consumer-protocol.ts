/**
 * Codecs for the subscriptions and assignments that classic consumers embed as bytes. In a
 * converted group, the coordinator reads and writes them itself. Each starts with its version. A
 * newer version is decoded as the latest known one, which is a prefix of it.
 */
import { Reader, Writer } from "@naru/protocol";
import {
  decodeConsumerProtocolAssignment,
  encodeConsumerProtocolAssignment,
} from "@naru/protocol/messages/consumer-protocol-assignment";
import {
  decodeConsumerProtocolSubscription,
  type ConsumerProtocolSubscription,
} from "@naru/protocol/messages/consumer-protocol-subscription";
import type { PartitionsByTopic } from "../consumer/assignor.ts";
import type { TopicsView } from "../topics-view.ts";

const VERSION_MAX = 3;
const VERSION_BYTES = 2;

/** Decodes a subscription. Returns undefined if the client sent malformed bytes. */
export function readSubscription(bytes: Uint8Array): ConsumerProtocolSubscription | undefined {
  return read(bytes, decodeConsumerProtocolSubscription);
}

/** The assignment of a member of a classic group. */
export interface DecodedAssignment {
  readonly partitions: PartitionsByTopic;
  /** True if the assignor attached user data. */
  readonly hasUserData: boolean;
}

/** Decodes an assignment, omitting unknown partitions. Returns undefined if it is malformed. */
export function readAssignment(
  bytes: Uint8Array,
  topics: TopicsView,
): DecodedAssignment | undefined {
  if (bytes.length === 0) return { partitions: new Map(), hasUserData: false };
  const assignment = read(bytes, decodeConsumerProtocolAssignment);
  if (assignment === undefined) return undefined;
  const { assignedPartitions, userData } = assignment;
  const hasUserData = userData !== null && userData.length > 0;
  return { partitions: partitionsById(assignedPartitions, topics), hasUserData };
}

/** Maps topic names to ids, omitting topics and partitions that do not exist. */
export function partitionsById(
  namedTopics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  topics: TopicsView,
): PartitionsByTopic {
  return new Map(
    namedTopics.flatMap(({ topic, partitions }) => {
      const found = topics.byName(topic);
      if (found === undefined) return [];
      const existing = partitions.filter((index) => index >= 0 && index < found.partitionCount);
      return [[found.id, new Set(existing)] as const];
    }),
  );
}

/** Encodes an assignment in the version of the member's subscription. */
export function writeAssignment(
  partitions: ReadonlyMap<string, Iterable<number>>,
  { topics, subscription }: { readonly topics: TopicsView; readonly subscription: Uint8Array },
): Uint8Array {
  // The subscription may be malformed, because a join validates only that of the first protocol.
  const isVersioned = subscription.length >= VERSION_BYTES;
  const version = isVersioned ? Math.max(versionOf(new Reader(subscription)), 0) : 0;
  const writer = new Writer();
  writer.int16(version);
  const assignedPartitions = Array.from(partitions).flatMap(([topicId, indexes]) => {
    const topic = topics.byId(topicId)?.name;
    const sorted = [...indexes].toSorted((a, b) => a - b);
    return topic === undefined ? [] : [{ topic, partitions: sorted }];
  });
  encodeConsumerProtocolAssignment(writer, { assignedPartitions }, version);
  return writer.toBytes();
}

function read<Message>(
  bytes: Uint8Array,
  decode: (reader: Reader, version: number) => Message,
): Message | undefined {
  try {
    const reader = new Reader(bytes);
    const version = versionOf(reader);
    return version < 0 ? undefined : decode(reader, version);
  } catch {
    return undefined;
  }
}

function versionOf(reader: Reader): number {
  return Math.min(reader.int16("version"), VERSION_MAX);
}
