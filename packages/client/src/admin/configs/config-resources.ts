import type { ErrorName } from "@naru/protocol";
import { ANY_BROKER, type Route } from "../calls/routing.ts";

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

/** Routes per-broker resources to that broker, and all other resources to any broker. */
export const configOwner: Route<ConfigResource> = {
  find: (_, resources) =>
    Promise.resolve(
      resources.map(({ type, name }) => {
        const isOneBroker = (type === "broker" && name !== "") || type === "brokerLogger";
        return isOneBroker ? Number(name) : ANY_BROKER;
      }),
    ),
  retriableErrors: new Set<ErrorName>(["NOT_CONTROLLER"]),
  isFollower: true,
};
