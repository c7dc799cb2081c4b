import type { Logger } from "@naru/runtime";
import { isSecretBrokerKey } from "../config/describe-configs.ts";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import { configResourceTypes, type ConfigResource } from "../metadata/configs-image.ts";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import { nameOfCode } from "../security/acl-codes.ts";

/** Logs the changes of brokers, topics and dynamic configurations in one commit. */
export function logClusterChanges(delta: MetadataDelta, logger: Logger): void {
  const { previous, image, topics } = delta;
  // The first delta holds the existing state.
  if (previous.offset < 0) return;

  for (const id of delta.brokers) {
    const state = stateOf(image.brokers.get(id));
    if (state !== stateOf(previous.brokers.get(id))) logger.info(`Broker ${id} is ${state}.`);
  }

  for (const { name } of topics.deleted) {
    if (isInternalTopic(name))
      logger.warn(`Deleted internal topic ${name}. The coordinator state that it stored is lost.`);
    else logger.info(`Deleted topic ${name}.`);
  }
  for (const { name, partitions } of topics.created)
    logger.info(`Created topic ${name} with ${partitions.size} partition(s).`);

  for (const resource of delta.configs) {
    const { type, name } = resource;
    if (type === configResourceTypes.TOPIC && image.topics.byName(name) === undefined) continue;
    const subject = `${nameOfCode(configResourceTypes, type)?.toLowerCase()} ${name || "defaults"}`;
    logger.info(`Configuration of ${subject} changed: ${changesOf(resource, delta).join(", ")}.`);
  }
}

function stateOf(broker: BrokerImage | undefined): string {
  if (broker === undefined) return "unregistered";
  const active = broker.inControlledShutdown ? "in controlled shutdown" : "unfenced";
  return `${broker.fenced ? "registered and fenced" : active} (broker epoch ${broker.epoch})`;
}

function changesOf({ type, name }: ConfigResource, { previous, image }: MetadataDelta): string[] {
  const [before, after] = [previous.configs.of(type, name), image.configs.of(type, name)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const value = after.get(key);
    if (value === before.get(key)) return [];
    if (value === undefined) return `${key} removed`;
    const isSecret = type === configResourceTypes.BROKER && isSecretBrokerKey(key);
    return `${key}=${isSecret ? "[hidden]" : value}`;
  });
}
