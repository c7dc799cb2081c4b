import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { requestAt } from "../calls/routing.ts";
import type { CreateTopicsOptions } from "../topics/create-topics.ts";
import {
  configEntriesOf,
  configOwner,
  nameOfResource,
  resourceTypes,
  type ConfigResource,
} from "./config-resources.ts";

export const operations = { set: 0, delete: 1, append: 2, subtract: 3 } as const;

/** Changes to individual keys. Other keys keep their values. */
export interface ConfigAlteration extends ConfigResource {
  readonly set?: Readonly<Record<string, string>> | undefined;
  /** Keys to reset to their defaults. */
  readonly delete?: readonly string[] | undefined;
  /** Values to append to list-valued keys. */
  readonly append?: Readonly<Record<string, string>> | undefined;
  /** Values to remove from list-valued keys. */
  readonly subtract?: Readonly<Record<string, string>> | undefined;
}

export function alterConfigsOf(
  cluster: Cluster,
  options: CreateTopicsOptions,
): BatchedCall<ConfigAlteration, void> {
  return {
    failureText: "configurations were not altered",
    route: configOwner,
    async send(nodeId, alterations) {
      const response = await requestAt(cluster, nodeId, incrementalAlterConfigsCall, {
        resources: alterations.map((alteration) => ({
          resourceType: resourceTypes[alteration.type],
          resourceName: alteration.name,
          configs: changesOf(alteration),
        })),
        validateOnly: options.validateOnly ?? false,
      });
      return valuesOrErrors(alterations, {
        describe: nameOfResource,
        resultFor: ({ type, name }) =>
          response.responses.find(
            (each) => each.resourceType === resourceTypes[type] && each.resourceName === name,
          ),
        valueOf: () => undefined,
      });
    },
  };
}

function changesOf(
  alteration: ConfigAlteration,
): { name: string; configOperation: number; value: string | null }[] {
  const withValues = (["set", "append", "subtract"] as const).flatMap((operation) =>
    configEntriesOf(alteration, alteration[operation]).map(({ name, value }) => {
      return { name, configOperation: operations[operation], value };
    }),
  );
  const deleted = (alteration.delete ?? []).map((name) => {
    return { name, configOperation: operations.delete, value: null };
  });
  return [...deleted, ...withValues];
}
