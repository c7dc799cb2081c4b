import type { ControllerLog } from "../controller/controller-log.ts";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { PartitionCounts } from "./partition-counts.ts";
import { families, type Family } from "./prometheus-text.ts";

export interface ControllerMetricsOptions {
  readonly nodeId: number;
  readonly controller: EmbeddedController;
  readonly log: ControllerLog;
}

/** The controller's view of the cluster. Partition counts are updated with each commit. */
export class ControllerMetrics {
  readonly #options: ControllerMetricsOptions;
  readonly #partitions = new PartitionCounts();

  constructor(options: ControllerMetricsOptions) {
    this.#options = options;
    options.controller.subscribe((delta) => this.#partitions.apply(delta));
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
      globalpartitioncount: ["Partitions in the cluster.", () => this.#partitions.total],
      offlinepartitionscount: ["Partitions without a leader.", () => this.#partitions.offline],
      preferredreplicaimbalancecount: [
        "Partitions that their preferred replica does not lead.",
        () => this.#partitions.imbalanced,
      ],
    });

    yield* families("kafka_controller_controllerstats_", {
      uncleanleaderelections_total: [
        "Unclean leader elections.",
        () => this.#partitions.uncleanElections,
      ],
    });

    yield* families("kafka_server_raftmetrics_", {
      current_leader: ["Node ID of the quorum leader.", () => (controller.isActive ? nodeId : -1)],
      current_epoch: ["Epoch of the quorum.", () => log.epoch],
      high_watermark: ["End of the committed metadata.", () => offset + 1],
      log_end_offset: ["End of the metadata log.", () => log.endOffset],
    });
  }
}
