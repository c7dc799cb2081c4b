import { withFallback, type ToolAdmin, type Cluster } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { stringKeyOrder } from "@naru/protocol";
import { scalaOrder } from "../framework/scala-order.ts";
import { singular } from "./entities.ts";
import { checkTopicName, configSources, configsOf, type ResourceType } from "./resources.ts";

interface DescribeRequest {
  readonly type: ResourceType;
  /** undefined selects all resources of the type. */
  readonly name: string | undefined;
  readonly isAll: boolean;
}

interface DescribeContext {
  readonly admin: ToolAdmin;
  readonly cluster: Cluster;
  readonly io: Io;
}

/** Runs --describe. Prints a heading for each resource, followed by its configuration entries. */
export async function describeResources(
  { type, name, isAll }: DescribeRequest,
  { admin, cluster, io }: DescribeContext,
): Promise<number> {
  if (!isAll && name !== undefined && !(await exists(type, name, { admin, cluster }))) {
    io.out(`The ${singular(type)} '${name}' doesn't exist and doesn't have dynamic config.`);
    // A group or a subscription needs no creation, so the message is a complete result.
    return type === "groups" || type === "client-metrics" ? 0 : 1;
  }

  const names = name === undefined ? await namesOf(type, { admin, cluster }) : [name];
  for (const each of names) {
    io.out(
      each === ""
        ? `Default configs for ${type} in the cluster are:`
        : `${isAll ? "All" : "Dynamic"} configs for ${singular(type)} ${each} are:`,
    );
    for (const config of await configsOf(admin, type, { name: each, isAll })) {
      const synonyms = config.synonyms.map(
        (synonym) =>
          `${configSources[synonym.source] ?? "UNKNOWN"}:${synonym.name}=${text(synonym.value)}`,
      );
      io.out(
        `  ${config.name}=${text(config.value)} sensitive=${config.isSensitive} ` +
          `synonyms={${synonyms.join(", ")}}`,
      );
    }
  }
  return 0;
}

function text(value: string | null): string {
  return value ?? "null";
}

async function exists(
  type: ResourceType,
  name: string,
  context: { readonly admin: ToolAdmin; readonly cluster: Cluster },
): Promise<boolean> {
  if (type === "topics") await checkTopicName(name);
  // The default entity ("") always exists. A broker logger exists if its broker does.
  return name === "" || (await namesOf(type, context)).includes(name);
}

/** Returns the resource names of a type, in the order of Kafka's tool. */
async function namesOf(
  type: ResourceType,
  { admin, cluster }: { readonly admin: ToolAdmin; readonly cluster: Cluster },
): Promise<readonly string[]> {
  switch (type) {
    case "topics":
      return stringKeyOrder([...(await cluster.refresh(null)).topics.keys()]);
    case "brokers":
    case "broker-loggers": {
      const ids = [...(await cluster.refresh([])).brokers.keys()];
      return [...ids.toSorted((a, b) => a - b).map(String), ""];
    }
    case "client-metrics":
      return admin.listConfigResources("clientMetrics");
    case "groups": {
      const groups = (await admin.listGroups()).map(({ groupId }) => groupId);
      const configured = await withFallback(admin.listConfigResources("group"), () => []);
      return scalaOrder([...stringKeyOrder(groups), ...configured]);
    }
  }
}
