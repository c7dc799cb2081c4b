import type { Clock } from "@naru/runtime";
import { changedPartitions, type MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { Partition } from "../partition/partition.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ReplicaFetchers } from "../replication/replica-fetchers.ts";
import { families, type Family, type Sample } from "./prometheus-text.ts";

export interface ReplicaMetricsOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  readonly replicas: Replicas;
  readonly fetchers: ReplicaFetchers;
  readonly transactionMaxTimeoutMs: number;
  readonly image: () => MetadataImage;
}

/** Kafka's allowance beyond `transaction.max.timeout.ms` before a transaction counts as late. */
const LATE_TRANSACTION_MARGIN_MS = 300_000;
const FETCHER_LABELS = 'clientId="Replica"';

/** The state of a broker's replicas. Gauges are computed during the scrape. */
export class ReplicaMetrics {
  readonly #options: ReplicaMetricsOptions;
  #isrShrinkCount = 0;
  #isrExpandCount = 0;

  constructor(options: ReplicaMetricsOptions) {
    this.#options = options;
  }

  /** Counts the ISR changes of the partitions that this broker leads. */
  countIsrChanges(delta: MetadataDelta): void {
    for (const { before, after } of changedPartitions(delta)) {
      if (before?.leader !== this.#options.nodeId || after.leader !== before.leader) continue;
      if (before.isr.some((id) => !after.isr.includes(id))) this.#isrShrinkCount += 1;
      if (after.isr.some((id) => !before.isr.includes(id))) this.#isrExpandCount += 1;
    }
  }

  *families(): Iterable<Family> {
    const { replicas, nodeId, fetchers, image } = this.#options;
    // A copy, because replicas can be added and removed between the chunks of a scrape.
    const all = [...replicas.all()];
    const count = (matches: (partition: Partition) => boolean) => () => all.filter(matches).length;

    yield* families("kafka_server_replicamanager_", {
      partitioncount: ["Replicas on this broker.", () => all.length],
      leadercount: ["Partitions that this broker leads.", count((each) => each.isLeader)],
      underreplicatedpartitions: [
        "Led partitions with fewer in-sync replicas than their replication factor.",
        count((each) => this.#isUnderReplicated(each)),
      ],
      underminisrpartitioncount: ["Led partitions below the minimum ISR.", count(isUnderMinIsr)],
      atminisrpartitioncount: ["Led partitions at the minimum ISR.", count(isAtMinIsr)],
      offlinereplicacount: [
        "Replicas that are offline because they are damaged or cannot be written.",
        count((each) => each.lostReplicas.includes(nodeId)),
      ],
      partitionswithlatetransactionscount: [
        "Led partitions with a hanging transaction.",
        count((each) => this.#hasLateTransaction(each)),
      ],
      isrshrinks_total: ["ISR shrinks of led partitions.", () => this.#isrShrinkCount],
      isrexpands_total: ["ISR expansions of led partitions.", () => this.#isrExpandCount],
    });

    yield* families("kafka_server_", {
      replicafetchermanager_maxlag: [
        "Largest follower lag in records, as of the last fetch.",
        () => [[FETCHER_LABELS, fetchers.progress().maxLag]],
      ],
      replicafetchermanager_failedpartitionscount: [
        "Followed partitions whose replication is failing.",
        () => [[FETCHER_LABELS, fetchers.progress().failedCount]],
      ],
      brokermetadatametrics_last_applied_record_offset: [
        "Offset of the last metadata record that this broker has applied.",
        () => image().offset,
      ],
    });

    yield* partitionFamilies(all);
  }

  /** As in Kafka, replicas that a reassignment is adding do not count. */
  #isUnderReplicated({ isLeader, isr, replicas, topicId, index }: Partition): boolean {
    if (!isLeader || isr.length >= replicas.length) return false;
    const adding = this.#options.image().topics.byId(topicId)?.partitions.get(index)?.adding ?? [];
    return isr.length < replicas.length - adding.length;
  }

  #hasLateTransaction({ isLeader, log }: Partition): boolean {
    if (!isLeader || log.lastStableOffset === log.highWatermark) return false;
    const { clock, transactionMaxTimeoutMs } = this.#options;
    const limitMs = clock.nowMs() - transactionMaxTimeoutMs - LATE_TRANSACTION_MARGIN_MS;
    return log
      .producers()
      .some((each) => each.currentTxnStartOffset >= 0 && each.lastTimestamp < limitMs);
  }
}

function partitionFamilies(all: readonly Partition[]): Family[] {
  const perPartition = (valueOf: (partition: Partition) => number | boolean) =>
    function* (): Iterable<Sample> {
      for (const partition of all) {
        if (partition.log.isClosed) continue;
        // A legal topic name needs no escaping.
        const labels = `topic="${partition.topic}",partition="${partition.index}"`;
        yield [labels, Number(valueOf(partition))];
      }
    };

  return families("kafka_", {
    cluster_partition_underminisr: [
      "1 on a leader below the minimum ISR.",
      perPartition(isUnderMinIsr),
    ],
    cluster_partition_atminisr: ["1 on a leader at the minimum ISR.", perPartition(isAtMinIsr)],
    cluster_partition_replicascount: [
      "Number of replicas on the leader, and 0 on a follower.",
      perPartition(({ isLeader, replicas }) => (isLeader ? replicas.length : 0)),
    ],
    log_log_size: [
      "Size of the log's segments in bytes.",
      perPartition(({ log }) => log.sizeBytes),
    ],
    log_log_logstartoffset: [
      "First offset of the log.",
      perPartition(({ log }) => log.logStartOffset),
    ],
    log_log_logendoffset: ["Next offset of the log.", perPartition(({ log }) => log.logEndOffset)],
    log_log_numlogsegments: ["Number of segments.", perPartition(({ log }) => log.segmentCount)],
  });
}

function isUnderMinIsr({ isLeader, inSync }: Partition): boolean {
  return isLeader && inSync.isUnderMinIsr;
}

function isAtMinIsr({ isLeader, isr, inSync }: Partition): boolean {
  return isLeader && isr.length === inSync.effectiveMinIsr;
}
