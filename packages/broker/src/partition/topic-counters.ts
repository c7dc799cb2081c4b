import type { ErrorName } from "@naru/protocol";
import type { AppendResult } from "../log/append-result.ts";

/** The errors that Kafka does not count as failed produce requests. */
const expectedErrors: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "CORRUPT_MESSAGE",
  "KAFKA_STORAGE_ERROR",
  "MESSAGE_TOO_LARGE",
  "RECORD_LIST_TOO_LARGE",
]);

/** A partition that a fetch session does not read, although each fetch includes it. */
export interface IdleFetches {
  readonly session: { readonly fetchCount: number };
  /** The session's count when the partition became idle. */
  readonly sinceFetchCount: number;
}

/** The traffic of one topic on this broker: Kafka's BrokerTopicMetrics. */
export class TopicCounters {
  messagesIn = 0;
  bytesIn = 0;
  bytesOut = 0;
  replicationBytesIn = 0;
  replicationBytesOut = 0;
  totalProduceRequests = 0;
  failedProduceRequests = 0;
  /** Excludes the `idleFetchCount`. */
  totalFetchRequests = 0;
  failedFetchRequests = 0;
  totalShareFetchRequests = 0;
  failedShareFetchRequests = 0;
  totalShareAcknowledgementRequests = 0;
  failedShareAcknowledgementRequests = 0;
  readonly #idle = new Set<IdleFetches>();

  /** Returns the fetches of the idle partitions since they became idle. */
  idleFetchCount(): number {
    let count = 0;
    for (const idle of this.#idle) count += idle.session.fetchCount - idle.sinceFetchCount;
    return count;
  }

  startIdling(idle: IdleFetches): void {
    this.#idle.add(idle);
  }

  stopIdling(idle: IdleFetches): void {
    this.#idle.delete(idle);
    this.totalFetchRequests += idle.session.fetchCount - idle.sinceFetchCount;
  }

  /** Counts an append on the leader. As in Kafka, a duplicate batch counts again. */
  recordAppend({ error, firstOffset, lastOffset }: AppendResult, sizeBytes: number): void {
    this.totalProduceRequests += 1;
    if (error === "NONE") {
      this.messagesIn += lastOffset - firstOffset + 1;
      this.bytesIn += sizeBytes;
    } else if (!expectedErrors.has(error)) this.failedProduceRequests += 1;
  }
}
