import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const levels = {
  name: "levels",
  isRest: true,
  doc: "FEATURE=LEVEL. For metadata.version, the level can also be a Kafka release such as 4.3.",
} as const;

const dryRun = {
  name: "dry-run",
  kind: "switch",
  doc: "Validate the change without applying it.",
} as const;

export const describeDeclaration = {
  name: "feature describe",
  summary: "Show the finalized and supported levels of each feature.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru feature describe", doc: "Show the cluster's feature levels." }],
} as const satisfies CommandDeclaration;

export const upgradeDeclaration = {
  name: "feature upgrade",
  summary: "Upgrade feature levels atomically.",
  details:
    "After an upgrade, Kafka releases that do not support the new level cannot open the " +
    "data directory. metadata.version cannot be downgraded past level 30, 32 or 33.",
  arguments: [levels],
  options: [dryRun, ...clusterOptions],
  examples: [
    {
      line: "naru feature upgrade metadata.version=4.2 --dry-run",
      doc: "Check that every broker supports the level.",
    },
    {
      line: "naru feature upgrade eligible.leader.replicas.version=1",
      doc: "Enable eligible leader replicas (KIP-966).",
    },
  ],
} as const satisfies CommandDeclaration;

export const downgradeDeclaration = {
  name: "feature downgrade",
  summary: "Downgrade feature levels atomically. Level 0 disables a feature.",
  arguments: [levels],
  options: [
    { name: "unsafe", kind: "switch", doc: "Downgrade even if metadata may be lost." },
    dryRun,
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru feature downgrade eligible.leader.replicas.version=0",
      doc: "Disable eligible leader replicas.",
    },
  ],
} as const satisfies CommandDeclaration;

export type DescribeOptions = OptionsOf<typeof describeDeclaration>;
export type UpgradeOptions = OptionsOf<typeof upgradeDeclaration>;
export type DowngradeOptions = OptionsOf<typeof downgradeDeclaration>;
