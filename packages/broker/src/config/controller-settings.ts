import { ConfigError } from "@naru/config";
import type { BrokerConfigKey } from "./broker-configs.ts";
import type { ConfigTexts } from "./config-layers.ts";

/** A controller's static settings that affect the whole cluster, and are not in its metadata. */
export const controllerSettingKeys = [
  "authorizer.class.name",
  "super.users",
  "allow.everyone.if.no.acl.found",
  "default.replication.factor",
  "min.insync.replicas",
  "num.partitions",
  "delete.topic.enable",
  "unclean.leader.election.enable",
  "auto.leader.rebalance.enable",
  "leader.imbalance.check.interval.seconds",
  "broker.session.timeout.ms",
] as const satisfies readonly BrokerConfigKey[];

/** The values of `controllerSettingKeys` that a controller has set. */
export type ControllerSettings = Readonly<Record<string, string>>;

/** The warning for a node without an authorizer in a cluster with ACLs. */
export const ACLS_NOT_ENFORCED =
  "The cluster metadata contains ACLs, but this node has no authorizer, so it does not " +
  "enforce them. Set authorizer.class.name and super.users, or use --secure.";

/** Selects the controller settings from a node's static configuration. */
export function controllerSettingsOf(staticConfig: ConfigTexts): ControllerSettings {
  const keys = controllerSettingKeys.filter((key) => staticConfig.has(key));
  return Object.fromEntries(keys.map((key) => [key, staticConfig.get(key)!]));
}

/** Returns whether the settings enable authorization. */
export function hasAuthorizer(settings: ControllerSettings): boolean {
  return (settings["authorizer.class.name"] ?? "").trim() !== "";
}

/** Describes a controller that is about to replace another. */
export interface ControllerReplacement {
  /** The settings that are carried over. undefined if the old settings are unknown. */
  readonly inherited: ControllerSettings | undefined;
  /** The new controller's own settings, which take precedence. */
  readonly own: ControllerSettings;
  readonly hasAcls: boolean;
  readonly allowNoAuthorizer: boolean;
}

/** Throws if ACLs would no longer be enforced. Returns a message for the operator, if any. */
export function checkReplacement(replacement: ControllerReplacement): string | undefined {
  const { inherited, own, hasAcls, allowNoAuthorizer } = replacement;
  if (hasAcls && !allowNoAuthorizer && !hasAuthorizer({ ...inherited, ...own })) {
    const problem =
      `${ACLS_NOT_ENFORCED} To continue without authorization, add --allow-no-authorizer ` +
      "(in code: allowNoAuthorizer: true).";
    throw new ConfigError([{ key: "authorizer.class.name", problem }]);
  }
  if (inherited === undefined) {
    return (
      "The settings of the previous controller are unknown, and were not carried over. If it " +
      "set authorizer.class.name, super.users, default.replication.factor or " +
      "min.insync.replicas, set them at every start of this controller. Otherwise requests " +
      "may not be authorized, and new topics may have fewer replicas."
    );
  }

  const inheritedEntries = Object.entries(inherited).filter(([key]) => !Object.hasOwn(own, key));
  if (inheritedEntries.length === 0) return undefined;
  const list = inheritedEntries.map(([key, value]) => `${key}=${value}`).join(", ");
  return `Carried over from the previous controller, for this and later starts: ${list}.`;
}
