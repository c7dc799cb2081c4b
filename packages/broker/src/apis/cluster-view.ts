import type { BrokerEndpoint, BrokerImage } from "../metadata/brokers-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { lostReplicas, type PartitionImage } from "../metadata/partition-image.ts";

/**
 * The cluster as clients of one listener see it: brokers that are not fenced and have that
 * listener.
 */
export class ClusterView {
  readonly image: MetadataImage;
  readonly #listenerName: string;

  constructor(image: MetadataImage, listenerName: string) {
    this.image = image;
    this.#listenerName = listenerName;
  }

  /** Brokers with their address on this listener. */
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
   * The broker that Metadata names as the controller: this one if clients can reach it, else any.
   * Every broker forwards requests for the controller. -1 when no broker can be reached.
   */
  controllerFor(nodeId: number): number {
    if (this.isReachable(nodeId)) return nodeId;
    return this.brokers({ withFenced: false })[0]?.broker.id ?? -1;
  }

  #endpointOf(broker: BrokerImage): BrokerEndpoint | undefined {
    return broker.endpoints.find((endpoint) => endpoint.name === this.#listenerName);
  }
}
