import type { ApiBroker } from "./api-broker.ts";
import { GROUP_VERSION } from "../metadata/feature-levels.ts";

/** The lowest group.version that enables the consumer protocol. */
const CONSUMER_PROTOCOL_LEVEL = 1;

/**
 * Whether the consumer protocol (KIP-848) is allowed, by group.version and by the configuration.
 */
export function isConsumerProtocolEnabled(broker: Pick<ApiBroker, "image" | "config">): boolean {
  const level = broker.image().features.levels.get(GROUP_VERSION) ?? 0;
  const protocols = broker.config().groupCoordinatorRebalanceProtocols;
  return level >= CONSUMER_PROTOCOL_LEVEL && protocols.includes("consumer");
}
