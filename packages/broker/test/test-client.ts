// A test client that sends common requests to a broker, one operation per method.
import { RecordBatchBuilder, ZERO_UUID, batchesIn, errorByCode, readRecords } from "@naru/protocol";
import type { ErrorName } from "@naru/protocol";
import { createTopicsCall } from "@naru/protocol/messages/create-topics";
import { deleteRecordsCall } from "@naru/protocol/messages/delete-records";
import { deleteTopicsCall } from "@naru/protocol/messages/delete-topics";
import { fetchCall } from "@naru/protocol/messages/fetch";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import { initProducerIdCall } from "@naru/protocol/messages/init-producer-id";
import { listOffsetsCall } from "@naru/protocol/messages/list-offsets";
import { metadataCall } from "@naru/protocol/messages/metadata";
import { produceCall } from "@naru/protocol/messages/produce";
import type { Network } from "@naru/runtime";
import { WireClient } from "./wire-client.ts";

/** The newest version of Produce and Fetch that identifies topics by name. */
const VERSION_WITH_NAMES = 12;
const TOPIC_RESOURCE = 2;
const SET = 0;

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface Sequence {
  readonly producerId: number;
  readonly baseSequence: number;
}

export interface FetchedLog {
  readonly error: ErrorName;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  /** Offset -> value. */
  readonly records: ReadonlyMap<number, string>;
  /** The offset after the last fetched batch, including control batches. */
  readonly endOffset: number;
}

export class TestClient {
  readonly wire: WireClient;

  private constructor(wire: WireClient) {
    this.wire = wire;
  }

  static async connect(network: Network, bootstrapServers: string): Promise<TestClient> {
    return new TestClient(await WireClient.connect(network, bootstrapServers));
  }

  async createTopic(
    name: string,
    options: { partitions?: number; configs?: Record<string, string> } = {},
  ): Promise<ErrorName> {
    const { partitions: numPartitions = 1, configs = {} } = options;
    const entries = Object.entries(configs).map(([key, value]) => ({ name: key, value }));
    const topic = { name, numPartitions, replicationFactor: 1, assignments: [], configs: entries };
    const response = await this.wire.call(createTopicsCall, { topics: [topic] });
    return errorByCode(response.topics[0]!.errorCode);
  }

  async deleteTopic(name: string): Promise<ErrorName> {
    const request = { topics: [{ name, topicId: ZERO_UUID }], timeoutMs: 0 };
    const response = await this.wire.call(deleteTopicsCall, request);
    return errorByCode(response.responses[0]!.errorCode);
  }

  async produce(
    { topic: name, partition: index }: TopicPartition,
    records: Uint8Array | null,
    acks: -1 | 1 = -1,
  ): Promise<{ error: ErrorName; baseOffset: number }> {
    const topic = { name, partitionData: [{ index, records }] };
    const request = { acks, timeoutMs: 0, topicData: [topic] };
    const response = await this.wire.call(produceCall, request, VERSION_WITH_NAMES);
    const { errorCode, baseOffset } = response.responses[0]!.partitionResponses[0]!;
    return { error: errorByCode(errorCode), baseOffset };
  }

  /** Sends one Fetch request for one partition. */
  async fetch(
    { topic, partition }: TopicPartition,
    fetchOffset: number,
    options: { maxWaitMs?: number; minBytes?: number } = {},
  ): Promise<FetchedLog> {
    const requested = { partition, fetchOffset, partitionMaxBytes: 1_048_576 };
    const response = await this.wire.call(
      fetchCall,
      {
        maxWaitMs: options.maxWaitMs ?? 0,
        minBytes: options.minBytes ?? 1,
        topics: [{ topic, partitions: [requested] }],
      },
      VERSION_WITH_NAMES,
    );
    const partitionData = response.responses[0]!.partitions[0]!;
    const records = new Map<number, string>();
    let endOffset = fetchOffset;
    for (const batch of batchesIn(partitionData.records ?? new Uint8Array(0))) {
      for (const record of readRecords(batch)) {
        if (record.offset < fetchOffset) continue;
        records.set(record.offset, Buffer.from(record.value ?? []).toString());
      }
      endOffset = batch.nextOffset;
    }
    const { logStartOffset, highWatermark } = partitionData;
    return {
      error: errorByCode(partitionData.errorCode),
      logStartOffset,
      highWatermark,
      records,
      endOffset,
    };
  }

  /** Fetches a whole partition from its log start offset. */
  async fetchAll(topicPartition: TopicPartition): Promise<FetchedLog> {
    const start = await this.offset(topicPartition, -2);
    const records = new Map<number, string>();
    for (let at = start; ;) {
      const part = await this.fetch(topicPartition, at);
      for (const [offset, value] of part.records) records.set(offset, value);
      if (part.error !== "NONE" || part.endOffset === at) return { ...part, records };
      at = part.endOffset;
    }
  }

  /** Sends ListOffsets. Timestamp -2 returns the earliest offset, and -1 the latest. */
  async offset({ topic: name, partition }: TopicPartition, timestamp: number): Promise<number> {
    const query = { partitionIndex: partition, timestamp };
    const response = await this.wire.call(listOffsetsCall, {
      replicaId: -1,
      topics: [{ name, partitions: [query] }],
    });
    return response.topics[0]!.partitions[0]!.offset;
  }

  async deleteRecords(
    { topic: name, partition }: TopicPartition,
    offset: number,
  ): Promise<ErrorName> {
    const response = await this.wire.call(deleteRecordsCall, {
      topics: [{ name, partitions: [{ partitionIndex: partition, offset }] }],
      timeoutMs: 0,
    });
    return errorByCode(response.topics[0]!.partitions[0]!.errorCode);
  }

  async setTopicConfig(name: string, key: string, value: string): Promise<ErrorName> {
    const configs = [{ name: key, configOperation: SET, value }];
    const resource = { resourceType: TOPIC_RESOURCE, resourceName: name, configs };
    const request = { resources: [resource], validateOnly: false };
    const response = await this.wire.call(incrementalAlterConfigsCall, request);
    return errorByCode(response.responses[0]!.errorCode);
  }

  async initProducerId(): Promise<number> {
    const request = { transactionalId: null, transactionTimeoutMs: 0 };
    const response = await this.wire.call(initProducerIdCall, request);
    if (response.errorCode !== 0) throw new Error(errorByCode(response.errorCode));
    return response.producerId;
  }

  /** Returns the partition count of each topic. */
  async topics(): Promise<Map<string, number>> {
    const response = await this.wire.call(metadataCall, { topics: null });
    return new Map(response.topics.map(({ name, partitions }) => [name ?? "", partitions.length]));
  }

  close(): void {
    this.wire.close();
  }
}

/** Builds a record batch with these values. The batch is idempotent if `sequence` is given. */
export function batchOf(
  values: readonly string[],
  options: { timestamp: number; sequence?: Sequence },
): Uint8Array {
  const { timestamp, sequence } = options;
  const builder = new RecordBatchBuilder().begin({
    compression: "none",
    producerId: sequence?.producerId ?? -1,
    producerEpoch: sequence === undefined ? -1 : 0,
    baseSequence: sequence?.baseSequence ?? -1,
    isTransactional: false,
  });
  for (const value of values) {
    builder.append({ timestamp, key: null, value: Buffer.from(value) });
  }
  return builder.build();
}
