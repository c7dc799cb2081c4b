import assert from "node:assert/strict";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { errorName } from "@naru/harness/wire/topic";
import { LIMIT_MS } from "./reproduction.ts";

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

interface Setting {
  readonly name: string;
  readonly value: string;
}

const operations = { set: 0, append: 2 } as const;

/** The configuration resource for cluster-wide broker defaults. */
export const brokerDefaults: Resource = { resourceType: 4, resourceName: "" };

/** Returns the configuration resource for a topic. */
export function topicResource(topic: string): Resource {
  return { resourceType: 2, resourceName: topic };
}

/** Changes one configuration key, and returns the error name. */
export async function alterConfig(
  connection: WireConnection,
  resource: Resource,
  { operation, ...setting }: Setting & { readonly operation: keyof typeof operations },
): Promise<string> {
  const configs = [{ ...setting, configOperation: operations[operation] }];
  const request = { resources: [{ ...resource, configs }], validateOnly: false };
  const { responses } = await connection.response(calls.alterConfigs, 1, request);
  return errorName(responses[0]!.errorCode);
}

/** Sets one configuration key, and waits until DescribeConfigs returns the new value. */
export async function setConfig(
  connection: WireConnection,
  resource: Resource,
  setting: Setting,
): Promise<void> {
  assert.equal(await alterConfig(connection, resource, { ...setting, operation: "set" }), "NONE");
  await until(`${setting.name}=${setting.value}`, LIMIT_MS, async () => {
    return (await configValue(connection, resource, setting.name)) === setting.value || undefined;
  });
}

/** Returns the value that DescribeConfigs reports for a key. */
export async function configValue(
  connection: WireConnection,
  resource: Resource,
  name: string,
): Promise<string | null | undefined> {
  const request = { resources: [{ ...resource, configurationKeys: [name] }] };
  const { results } = await connection.response(calls.describeConfigs, 4, request);
  return results[0]!.configs[0]?.value;
}
