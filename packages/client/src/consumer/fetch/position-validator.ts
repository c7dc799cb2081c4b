import { chooseVersion, type BrokerConnection } from "@naru/connection";
import { apis, errorByCode } from "@naru/protocol";
import type { OffsetForLeaderEpochResponseEpochEndOffset as EpochEndOffset } from "@naru/protocol/messages/offset-for-leader-epoch";
import { byTopic } from "../../admin/calls/by-topic.ts";
import { epochEndCall } from "../../admin/partitions/leader-epochs.ts";
import type { Metadata } from "../../cluster/metadata.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import { indexByPartition } from "../topic-partition.ts";
import { DIVERGING_EPOCH_VERSION } from "./fetch-call.ts";
import type { PartitionErrors } from "./partition-errors.ts";

/**
 * Detects log truncation after a leader change with OffsetForLeaderEpoch (KIP-320), on brokers
 * whose fetch responses have no diverging epoch.
 */
export class PositionValidator {
  readonly #metadata: Metadata;
  readonly #errors: PartitionErrors;

  constructor(metadata: Metadata, errors: PartitionErrors) {
    this.#metadata = metadata;
    this.#errors = errors;
  }

  /** Returns whether the leader has changed since the position was last known to be valid. */
  isDue(partition: AssignedPartition): boolean {
    const { fetchEpoch, validatedEpoch } = partition;
    return fetchEpoch >= 0 && Math.max(fetchEpoch, validatedEpoch) < this.#leaderEpochOf(partition);
  }

  /** Validates the fetch offsets, and returns the partitions whose records must not be used yet. */
  async validate(
    connection: BrokerConnection,
    partitions: readonly AssignedPartition[],
  ): Promise<AssignedPartition[]> {
    if (!needsValidation(connection)) return [];

    const sent = partitions.map((assigned) => ({
      assigned,
      topic: assigned.topic,
      partition: assigned.partition,
      fetchOffset: assigned.fetchOffset,
      leaderEpoch: assigned.fetchEpoch,
      currentLeaderEpoch: this.#leaderEpochOf(assigned),
    }));
    const response = await connection.request(epochEndCall, {
      replicaId: -1,
      topics: byTopic(sent, (each) => each).map(({ name, ...rest }) => ({ topic: name, ...rest })),
    });

    const resultOf = indexByPartition(
      response.topics.flatMap(({ topic, partitions: ends }) =>
        ends.map((end) => ({ topic, ...end })),
      ),
    );
    for (const { assigned, fetchOffset, currentLeaderEpoch } of sent) {
      // A concurrent seek takes precedence.
      if (assigned.fetchOffset !== fetchOffset) continue;
      this.#complete(assigned, resultOf(assigned), currentLeaderEpoch);
    }
    return partitions.filter((partition) => this.isDue(partition));
  }

  #complete(partition: AssignedPartition, end: EpochEndOffset | undefined, epoch: number): void {
    const error = end === undefined ? "UNKNOWN_TOPIC_OR_PARTITION" : errorByCode(end.errorCode);
    if (end === undefined || error !== "NONE")
      this.#errors.onErrorCode(partition, error, "offsetForLeaderEpoch");
    else if (end.endOffset < 0) this.#errors.handleOutOfRange(partition);
    else if (end.endOffset < partition.fetchOffset)
      this.#errors.handleTruncation(partition, end.endOffset);
    else partition.validatedEpoch = epoch;
  }

  #leaderEpochOf({ topic, partition }: AssignedPartition): number {
    return this.#metadata.partition(topic, partition)?.leaderEpoch ?? -1;
  }
}

function needsValidation({ versions }: BrokerConnection): boolean {
  const fetchDetectsTruncation =
    (chooseVersion(apis.Fetch, versions) ?? 0) >= DIVERGING_EPOCH_VERSION;
  return !fetchDetectsTruncation && chooseVersion(epochEndCall.api, versions) !== undefined;
}
