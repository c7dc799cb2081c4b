import { advise } from "@naru/runtime";
import { Admin } from "../admin/admin.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ConsumerKeyOptions } from "../generated/options.ts";
import { groupConfigOptions } from "./share-consumer-options.ts";

/** Warns about consumer defaults of a `Kafka` that the share group's configuration overrides. */
export async function checkGroupDefaults(
  cluster: Cluster,
  groupId: string,
  defaults: ConsumerKeyOptions,
): Promise<void> {
  const configured = groupConfigOptions.filter(({ option }) => defaults[option] !== undefined);
  if (configured.length === 0) return;

  const [config] = await new Admin(cluster)
    .describeConfigs([{ type: "group", name: groupId }])
    .catch(() => []);

  for (const { option, key } of configured) {
    const value = config?.entries.get(key)?.value ?? "not readable";
    if (value === defaults[option]) continue;
    advise(
      cluster,
      "NARU_CONFIGURATION",
      `share group ${groupId}: the consumer default ${option}=${defaults[option]} does not apply. ` +
        `Set ${key} in the group's configuration, where it is ${value}.`,
    );
  }
}
