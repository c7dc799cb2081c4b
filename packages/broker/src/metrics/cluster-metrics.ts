import type { ControllerChannel } from "../controller/controller-channel.ts";
import { PartitionCounts } from "./partition-counts.ts";
import { families, type Family } from "./prometheus-text.ts";

/**
 * Cluster metrics as seen by a broker, for deployments that do not scrape the controllers. The
 * names differ from the controller's, because dashboards for Apache Kafka sum those over all nodes.
 */
export class ClusterMetrics {
  readonly #controller: ControllerChannel;
  readonly #hasController: () => boolean;
  readonly #partitions = new PartitionCounts();

  /** `hasController` returns whether a controller has recently accepted a heartbeat. */
  constructor(controller: ControllerChannel, hasController: () => boolean) {
    this.#controller = controller;
    this.#hasController = hasController;
    controller.subscribe((delta) => this.#partitions.apply(delta));
  }

  families(): Iterable<Family> {
    const hasController = this.#hasController();
    // The outdated metadata of one isolated broker must not keep an alert firing.
    const unlessStale = (value: number) => () => (hasController ? value : undefined);
    const fenced = [...this.#controller.image.brokers.values()].filter((broker) => broker.fenced);
    return families("naru_cluster_", {
      active_controllers: [
        "1 while an active controller accepts this broker's heartbeats.",
        () => Number(hasController),
      ],
      fenced_brokers: ["Registered brokers that are fenced.", unlessStale(fenced.length)],
      offline_partitions: ["Partitions without a leader.", unlessStale(this.#partitions.offline)],
      unclean_leader_elections_total: [
        "Unclean leader elections in the cluster since this broker started.",
        () => this.#partitions.uncleanElections,
      ],
    });
  }
}
