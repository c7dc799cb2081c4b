import { electionOf } from "../metadata/elections.ts";
import { changedPartitions, type MetadataDelta } from "../metadata/metadata-delta.ts";
import { NO_LEADER, type PartitionImage } from "../metadata/partition-image.ts";

/** Cluster-wide partition counts. Each metadata delta updates them, so a scrape scans nothing. */
export class PartitionCounts {
  total = 0;
  offline = 0;
  /** Partitions whose leader is not the preferred replica. */
  imbalanced = 0;
  uncleanElections = 0;

  apply(delta: MetadataDelta): void {
    for (const topic of delta.topics.deleted) {
      for (const partition of topic.partitions.values()) this.#count(partition, -1);
    }
    for (const change of changedPartitions(delta)) {
      if (change.before !== undefined) this.#count(change.before, -1);
      this.#count(change.after, 1);
      if ((electionOf(change) ?? "clean") !== "clean") this.uncleanElections += 1;
    }
  }

  #count({ leader, replicas }: PartitionImage, step: 1 | -1): void {
    this.total += step;
    if (leader === NO_LEADER) this.offline += step;
    if (leader !== replicas[0]) this.imbalanced += step;
  }
}
