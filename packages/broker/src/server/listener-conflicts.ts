import type { Logger } from "@naru/runtime";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";

/** Warns when a broker is unfenced with listeners that conflict with those of another broker. */
export function warnOnListenerConflicts(
  { brokers, previous, image }: MetadataDelta,
  logger: Logger,
): void {
  for (const id of brokers) {
    const broker = image.brokers.get(id);
    if (broker?.fenced !== false || previous.brokers.get(id)?.fenced !== true) continue;
    for (const other of image.brokers.values()) {
      const problem = other.id === id || other.fenced ? undefined : conflictOf(broker, other);
      if (problem === undefined) continue;
      logger.warn(`Brokers ${id} and ${other.id} ${problem}`);
      break;
    }
  }
}

function conflictOf(broker: BrokerImage, other: BrokerImage): string | undefined {
  const shared = broker.endpoints.find(({ host, port }) =>
    other.endpoints.some((each) => each.host === host && each.port === port),
  );
  if (shared !== undefined) {
    return `both advertise ${shared.host}:${shared.port}. Give each broker its own address in advertised.listeners.`;
  }
  const [listenerNames, otherNames] = [broker, other].map(({ endpoints }) =>
    endpoints.map(({ name }) => name),
  );
  if (listenerNames!.some((name) => otherNames!.includes(name))) return undefined;
  return (
    `have no listener name in common (${listenerNames!.join()} and ${otherNames!.join()}), so they cannot replicate. ` +
    "Set the same inter.broker.listener.name on all brokers, and add it to their listeners."
  );
}
