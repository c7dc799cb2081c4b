import { errorByCode } from "@naru/protocol";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, textRecord, type PartitionName } from "@naru/harness/wire/topic";
import { transactionCalls } from "../protocol/differential/transaction-calls.ts";

const GROUP_KEY_TYPE = 0;
const TRANSACTION_KEY_TYPE = 1;
const READY_LIMIT_MS = 30_000;
const TIMEOUT_MS = 10_000;

/** A transactional producer that relies on the broker to add partitions implicitly (KIP-890). */
export class TransactionalWriter {
  readonly #connection: WireConnection;
  readonly transactionalId: string;
  readonly #sequences = new Map<string, number>();
  #identity = { producerId: -1, producerEpoch: -1 };

  constructor(connection: WireConnection, transactionalId: string) {
    this.#connection = connection;
    this.transactionalId = transactionalId;
  }

  /** Obtains a producer id and epoch, which aborts any open transaction of this id. */
  async init(transactionTimeoutMs: number): Promise<void> {
    const { transactionalId } = this;
    await findCoordinator(this.#connection, TRANSACTION_KEY_TYPE, transactionalId);
    const request = { transactionalId, transactionTimeoutMs };
    this.#identity = await until(`a producer for ${transactionalId}`, READY_LIMIT_MS, async () => {
      const response = await this.#connection.response(calls.initProducerId, 5, request);
      return response.errorCode === 0 ? response : undefined;
    });
  }

  async write(at: PartitionName, value: string): Promise<void> {
    const key = `${at.topic}-${at.partition}`;
    const baseSequence = this.#sequences.get(key) ?? 0;
    const { producerId, producerEpoch } = this.#identity;
    const identity = { producerId, producerEpoch, baseSequence, isTransactional: true };
    const records = batchOf([textRecord(null, value, Date.now())], identity);
    const { transactionalId } = this;
    await until(`${value} is written`, READY_LIMIT_MS, async () => {
      const partitionData = [{ index: at.partition, records }];
      const topicData = [{ name: at.topic, partitionData }];
      const request = { transactionalId, acks: -1, timeoutMs: TIMEOUT_MS, topicData };
      const response = await this.#connection.response(calls.produce, 12, request);
      return response.responses[0]!.partitionResponses[0]!.errorCode === 0 ? true : undefined;
    });
    this.#sequences.set(key, baseSequence + 1);
  }

  async commitOffset(
    groupId: string,
    { topic, partition }: PartitionName,
    committedOffset: number,
  ): Promise<void> {
    await findCoordinator(this.#connection, GROUP_KEY_TYPE, groupId);
    const { transactionalId } = this;
    await until(`an offset of ${groupId} is written`, READY_LIMIT_MS, async () => {
      const partitions = [{ partitionIndex: partition, committedOffset, committedMetadata: "" }];
      const topics = [{ name: topic, partitions }];
      const request = { transactionalId, groupId, ...this.#identity, topics };
      const response = await this.#connection.response(transactionCalls.commitOffsets, 5, request);
      return response.topics[0]!.partitions[0]!.errorCode === 0 ? true : undefined;
    });
  }

  async commit(): Promise<void> {
    const { transactionalId } = this;
    const request = { transactionalId, ...this.#identity, committed: true };
    const { errorCode } = await this.#connection.response(transactionCalls.end, 5, request);
    if (errorCode !== 0) throw new Error(`commit of ${transactionalId}: ${errorByCode(errorCode)}`);
  }
}

/** Waits for a key's coordinator. The first request creates the coordinator's topic. */
export async function findCoordinator(
  connection: WireConnection,
  keyType: number,
  key: string,
): Promise<void> {
  await until(`${key} is coordinated`, READY_LIMIT_MS, async () => {
    const request = { keyType, coordinatorKeys: [key] };
    const response = await connection.response(calls.findCoordinator, 4, request);
    return response.coordinators[0]!.errorCode === 0 ? true : undefined;
  });
}

/**
 * Returns the committed offset, or undefined if a commit is pending or the coordinator is not
 * ready.
 */
export async function stableOffset(
  connection: WireConnection,
  groupId: string,
  { topic, partition }: PartitionName,
): Promise<number | undefined> {
  const topics = [{ name: topic, partitionIndexes: [partition] }];
  const request = { groups: [{ groupId, topics }], requireStable: true };
  const response = await connection.response(calls.offsetFetch, 8, request);
  const group = response.groups[0]!;
  const found = group.topics[0]?.partitions[0];
  return group.errorCode === 0 && found?.errorCode === 0 ? found.committedOffset : undefined;
}

/** Returns the state of a transactional id, or the name of the error. */
export async function transactionState(
  connection: WireConnection,
  transactionalId: string,
): Promise<string> {
  const request = { transactionalIds: [transactionalId] };
  const response = await connection.response(transactionCalls.describe, 0, request);
  const { errorCode, transactionState: state } = response.transactionStates[0]!;
  return errorCode === 0 ? state : errorByCode(errorCode);
}
