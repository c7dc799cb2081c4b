import { diagnosticsChannel } from "@naru/runtime/node";
import type { TopicPartition } from "./consumer/topic-partition.ts";
import type { Payload } from "./records/payload.ts";
import type { ProducerRecord } from "./records/producer-record.ts";
import type { Topic } from "./serdes/topic.ts";

/** The result of sending a record. */
export interface SendOutcome {
  /** -1 if no partition was chosen. */
  readonly partition: number;
  /** -1 if the broker returned no offset. */
  readonly offset: number;
  /** Time since the `send` call. */
  readonly durationMs: number;
  readonly error: Error | undefined;
}

/** Published before a record is sent. Headers that a tracer adds to `headers` are sent with it. */
export interface SendMessage {
  readonly record: ProducerRecord<string | Topic>;
  readonly headers: [name: string, value: Payload | null][];
  /** A tracer can set this callback to receive the result of the send. */
  onSettled: ((outcome: SendOutcome) => void) | undefined;
}

/** Published when a batch was delivered or has failed permanently. */
export interface BatchMessage extends TopicPartition {
  readonly records: number;
  /** Bytes sent, after compression. */
  readonly bytes: number;
  /** The offset of the first record, or -1 if the broker returned no offset. */
  readonly baseOffset: number;
  /** Time since the first record was added to the batch. */
  readonly durationMs: number;
  readonly attempts: number;
  readonly error: Error | undefined;
}

/** Published when an offset commit succeeds or fails. */
export interface CommitMessage {
  readonly groupId: string | null;
  readonly offsets: readonly (TopicPartition & { readonly offset: number })[];
  readonly durationMs: number;
  readonly error: Error | undefined;
}

/** Published when acknowledgements of a share consumer are confirmed or have failed. */
export interface AcknowledgeMessage extends TopicPartition {
  readonly groupId: string;
  readonly records: readonly {
    readonly offset: number;
    readonly type: "accept" | "release" | "reject";
  }[];
  readonly error: Error | undefined;
}

/** Published when a member's partitions are assigned, revoked or lost. */
export interface RebalanceMessage {
  readonly groupId: string | null;
  readonly kind: "assigned" | "revoked" | "lost";
  readonly partitions: readonly TopicPartition[];
}

/**
 * The client's `node:diagnostics_channel` channels. Requests are published on
 * `naru:connection:request`.
 */
export const diagnostics = {
  "naru:client:send": diagnosticsChannel<SendMessage>("naru:client:send"),
  "naru:client:batch": diagnosticsChannel<BatchMessage>("naru:client:batch"),
  "naru:client:commit": diagnosticsChannel<CommitMessage>("naru:client:commit"),
  "naru:client:rebalance": diagnosticsChannel<RebalanceMessage>("naru:client:rebalance"),
  "naru:client:acknowledge": diagnosticsChannel<AcknowledgeMessage>("naru:client:acknowledge"),
} as const;
