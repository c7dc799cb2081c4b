import type { ErrorName } from "@naru/protocol";
import { anyBroker, type Route } from "../calls/routing.ts";

/** The wire values of configuration resource types. */
export const resourceTypes = {
  topic: 2,
  broker: 4,
  brokerLogger: 8,
  clientMetrics: 16,
  group: 32,
} as const;

/** A topic, broker, group or other resource that has a configuration. */
export interface ConfigResource {
  readonly type: keyof typeof resourceTypes;
  /** A topic's name, a group's id, a broker's id, or "" for all brokers. */
  readonly name: string;
}

/** Formats a resource for an error message, as in `topic orders`. */
export function nameOfResource({ type, name }: ConfigResource): string {
  return type === "broker" && name === "" ? "all brokers" : `${type} ${name}`;
}

/** Returns the entries of a configuration. Throws if a value is neither a string nor null. */
export function configEntriesOf(
  resource: ConfigResource,
  configs: Readonly<Record<string, string>> | undefined,
): { name: string; value: string }[] {
  return Object.entries(configs ?? {}).map(([name, value]) => {
    if (typeof value === "string" || value === null) return { name, value };
    throw new TypeError(
      `${nameOfResource(resource)}: ${name}: found ${typeof value}, expected a string. ` +
        "Pass configuration values as strings, including numbers and booleans.",
    );
  });
}

/** Routes per-broker resources to that broker, and all other resources to any broker. */
export const configOwner: Route<ConfigResource> = {
  async find(cluster, resources, attempt, lastError) {
    const others = await anyBroker.find(cluster, resources, attempt, lastError);
    return resources.map(({ type, name }, index) => {
      const isOneBroker = (type === "broker" && name !== "") || type === "brokerLogger";
      return isOneBroker ? Number(name) : others[index]!;
    });
  },
  retriableErrors: new Set<ErrorName>(["NOT_CONTROLLER"]),
  mayLagController: true,
};
