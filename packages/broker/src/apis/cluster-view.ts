import type { BrokerEndpoint, BrokerImage } from "../metadata/brokers-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { lostReplicas, type PartitionImage } from "../metadata/partition-image.ts";

/** The cluster as seen by clients of one listener: the unfenced brokers that have that listener. */
export class ClusterView {
  readonly image: MetadataImage;
  readonly #listenerName: string;

  constructor(image: MetadataImage, listenerName: string) {
    this.image = image;
    this.#listenerName = listenerName;
  }

  /** Returns the brokers that have this listener, with their endpoints. */
  brokers({ withFenced }: { withFenced: boolean }): {
    broker: BrokerImage;
    endpoint: BrokerEndpoint;
  }[] {
    const found: { broker: BrokerImage; endpoint: BrokerEndpoint }[] = [];
    for (const broker of this.image.brokers.values()) {
      const endpoint = this.#endpointOf(broker);
      if (endpoint !== undefined && (withFenced || !broker.fenced))
        found.push({ broker, endpoint });
    }
    return found;
  }

  isRegistered(id: number): boolean {
    return this.image.brokers.get(id) !== undefined;
  }

  /** Whether clients of this listener can reach a broker. */
  isReachable(id: number): boolean {
    const broker = this.image.brokers.get(id);
    return broker !== undefined && !broker.fenced && this.#endpointOf(broker) !== undefined;
  }

  offlineReplicas(partition: PartitionImage): number[] {
    const lost = lostReplicas(partition);
    return partition.replicas.filter((id) => !this.isReachable(id) || lost.includes(id));
  }

  /**
   * Returns the controller id for Metadata responses: this broker if it is reachable, otherwise any
   * reachable broker, or -1. Any broker will do, because they all forward to the controller.
   */
  controllerFor(nodeId: number): number {
    if (this.isReachable(nodeId)) return nodeId;
    return this.brokers({ withFenced: false })[0]?.broker.id ?? -1;
  }

  #endpointOf(broker: BrokerImage): BrokerEndpoint | undefined {
    return broker.endpoints.find((endpoint) => endpoint.name === this.#listenerName);
  }
}
