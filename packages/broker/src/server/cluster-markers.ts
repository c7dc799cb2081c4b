import { errorByCode, type ErrorName } from "@naru/protocol";
import { writeTxnMarkersCall } from "@naru/protocol/messages/write-txn-markers";
import type { Clock } from "@naru/runtime";
import type { EndMarker } from "../coordinator/runtime/coordinator-log.ts";
import type { TopicPartition } from "../coordinator/transaction/partition-set.ts";
import type { MarkerWriter } from "../coordinator/transaction/transaction-coordinator.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { OtherBrokers } from "./other-brokers.ts";

export interface ClusterMarkersOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  /** Writes markers to the partitions that this broker leads. */
  readonly localWriter: MarkerWriter;
  readonly otherBrokers: OtherBrokers;
  readonly image: () => MetadataImage;
}

interface PendingMarker {
  readonly marker: EndMarker;
  readonly partition: TopicPartition;
  readonly done: (error: ErrorName) => void;
}

/**
 * Routes transaction markers to partition leaders, like Kafka's TransactionMarkerChannelManager.
 * Markers for another broker are batched into one WriteTxnMarkers request per event-loop iteration.
 */
export class ClusterMarkers implements MarkerWriter {
  readonly #options: ClusterMarkersOptions;
  readonly #pendingByLeader = new Map<number, PendingMarker[]>();

  constructor(options: ClusterMarkersOptions) {
    this.#options = options;
  }

  write(marker: EndMarker, partition: TopicPartition, done: (error: ErrorName) => void): void {
    const { nodeId, localWriter, clock, image } = this.#options;
    const topic = image().topics.byName(partition.topic);
    const leader = topic?.partitions.get(partition.partition)?.leader ?? nodeId;
    if (leader === nodeId) return localWriter.write(marker, partition, done);
    // The coordinator retries until the partition has a leader.
    if (leader < 0) return done("NOT_LEADER_OR_FOLLOWER");
    const pendingMarkers = this.#pendingByLeader.get(leader);
    if (pendingMarkers !== undefined) {
      pendingMarkers.push({ marker, partition, done });
      return;
    }
    this.#pendingByLeader.set(leader, [{ marker, partition, done }]);
    clock.atEndOfTurn(() => void this.#send(leader));
  }

  async #send(leader: number): Promise<void> {
    const pendingMarkers = this.#pendingByLeader.get(leader) ?? [];
    this.#pendingByLeader.delete(leader);

    let errorOf: (each: PendingMarker) => ErrorName;
    try {
      const { markers } = await this.#options.otherBrokers.request(leader, writeTxnMarkersCall, {
        markers: pendingMarkers.map(({ marker, partition: { topic, partition } }) => ({
          ...marker,
          transactionResult: marker.outcome === "COMMIT",
          topics: [{ name: topic, partitionIndexes: [partition] }],
        })),
      });

      const errors = new Map(
        markers.flatMap(({ producerId, topics }) =>
          topics.flatMap(({ name, partitions }) =>
            partitions.map(({ partitionIndex, errorCode }) => [
              keyOf(producerId, { topic: name, partition: partitionIndex }),
              errorByCode(errorCode),
            ]),
          ),
        ),
      );
      errorOf = ({ marker, partition }) =>
        errors.get(keyOf(marker.producerId, partition)) ?? "UNKNOWN_SERVER_ERROR";
    } catch {
      // The broker is unreachable or no longer the leader. The coordinator retries the marker.
      errorOf = () => "NOT_LEADER_OR_FOLLOWER";
    }

    for (const each of pendingMarkers) each.done(errorOf(each));
  }
}

function keyOf(producerId: number, { topic, partition }: TopicPartition): string {
  return `${producerId} ${topic}-${partition}`;
}
