import type { ControllerLog } from "../controller/controller-log.ts";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { electionOf } from "../metadata/elections.ts";
import { changedPartitions, type MetadataDelta } from "../metadata/metadata-delta.ts";
import { NO_LEADER, type PartitionImage } from "../metadata/partition-image.ts";
import { families, type Family } from "./prometheus-text.ts";

export interface ControllerMetricsOptions {
  readonly nodeId: number;
  readonly controller: EmbeddedController;
  readonly log: ControllerLog;
}

/** The controller's view of the cluster. Partition counts are updated with each commit. */
export class ControllerMetrics {
  readonly #options: ControllerMetricsOptions;
  #partitionCount = 0;
  #offlineCount = 0;
  #imbalancedCount = 0;
  #uncleanElectionCount = 0;

  constructor(options: ControllerMetricsOptions) {
    this.#options = options;
    options.controller.subscribe((delta) => this.#committed(delta));
  }

  *families(): Iterable<Family> {
    const { controller, log, nodeId } = this.#options;
    const { brokers, topics, offset } = controller.image;
    const fencedCount = [...brokers.values()].filter(({ fenced }) => fenced).length;
    yield* families("kafka_controller_kafkacontroller_", {
      activecontrollercount: ["1 on the active controller.", () => Number(controller.isActive)],
      activebrokercount: [
        "Registered brokers that are unfenced.",
        () => brokers.size - fencedCount,
      ],
      fencedbrokercount: ["Registered brokers that are fenced.", () => fencedCount],
      globaltopiccount: ["Topics in the cluster.", () => topics.count],
      globalpartitioncount: ["Partitions in the cluster.", () => this.#partitionCount],
      offlinepartitionscount: ["Partitions without a leader.", () => this.#offlineCount],
      preferredreplicaimbalancecount: [
        "Partitions that their preferred replica does not lead.",
        () => this.#imbalancedCount,
      ],
    });
    yield* families("kafka_controller_controllerstats_", {
      uncleanleaderelections_total: ["Unclean leader elections.", () => this.#uncleanElectionCount],
    });
    yield* families("kafka_server_raftmetrics_", {
      current_leader: ["Node ID of the quorum leader.", () => (controller.isActive ? nodeId : -1)],
      current_epoch: ["Epoch of the quorum.", () => log.epoch],
      high_watermark: ["End of the committed metadata.", () => offset + 1],
      log_end_offset: ["End of the metadata log.", () => log.endOffset],
    });
  }

  #committed(delta: MetadataDelta): void {
    for (const topic of delta.topics.deleted) {
      for (const partition of topic.partitions.values()) this.#count(partition, -1);
    }
    for (const change of changedPartitions(delta)) {
      if (change.before !== undefined) this.#count(change.before, -1);
      this.#count(change.after, 1);
      if ((electionOf(change) ?? "clean") !== "clean") this.#uncleanElectionCount += 1;
    }
  }

  #count({ leader, replicas }: PartitionImage, step: 1 | -1): void {
    this.#partitionCount += step;
    if (leader === NO_LEADER) this.#offlineCount += step;
    if (leader !== replicas[0]) this.#imbalancedCount += step;
  }
}
