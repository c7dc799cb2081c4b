import { camelCase, type CamelCase } from "@naru/config";
import { combineGoals, parseGoals } from "./combine-goals.ts";
import type { Goal, goalSettings, Scope } from "./goal-settings.ts";

type SettingOf<G extends Goal, S extends Scope> = Exclude<
  Extract<(typeof goalSettings)[G][number], { readonly scope: S }>,
  { readonly when: string } | { readonly isJavaOnly: true }
>;

/** The settings of goals in one scope, as options in camel case. */
export type ProfileOptions<G extends Goal, S extends Scope> = {
  readonly [Setting in SettingOf<G, S> as CamelCase<Setting["key"]>]?: Setting["value"];
};

/** The settings of one or more goals, in the form that each component accepts. */
export interface Profile<G extends Goal = Goal> {
  readonly producer: ProfileOptions<G, "producer">;
  readonly consumer: ProfileOptions<G, "consumer">;
  /** For `new KafkaStreams`. */
  readonly streams: ProfileOptions<G, "streams">;
  /** For `admin.createTopic({ name, ...topic })`. */
  readonly topic: {
    readonly replicationFactor?: number;
    readonly configs: Readonly<Record<string, string>>;
  };
  /** Settings for `server.properties`, by key. */
  readonly broker: Readonly<Record<string, string>>;
  /** One message for each setting that an earlier goal overrides. */
  readonly contradictions: readonly string[];
}

/**
 * Returns the settings for one or more goals. On a conflict, the earlier goal wins. Conditional
 * settings and those that only Java supports are omitted. Throws for an
 * unknown goal.
 *
 *     kafka.producer({ ...profile("throughput").producer });
 */
export function profile<const Order extends readonly [Goal, ...Goal[]]>(
  ...order: Order
): Profile<Order[number]> {
  const { settings, contradictions } = combineGoals(order.flatMap(parseGoals));
  const settingsIn = (targetScope: Scope) =>
    settings.filter(
      ({ scope, when, isJavaOnly }) => scope === targetScope && when === undefined && !isJavaOnly,
    );
  const options = (scope: Scope): object =>
    Object.fromEntries(settingsIn(scope).map(({ key, value }) => [camelCase(key), value]));
  const stringConfigs = (scope: Scope): Record<string, string> =>
    Object.fromEntries(settingsIn(scope).map(({ key, value }) => [key, String(value)]));
  const { "replication.factor": replicas, ...configs } = stringConfigs("topic");

  return {
    producer: options("producer"),
    consumer: options("consumer"),
    streams: options("streams"),
    topic: replicas === undefined ? { configs } : { replicationFactor: Number(replicas), configs },
    broker: stringConfigs("broker"),
    contradictions,
  };
}
