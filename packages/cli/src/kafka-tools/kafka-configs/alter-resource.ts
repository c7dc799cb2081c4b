import type { ToolAdmin } from "@naru/client/tools";
import { ProtocolError } from "@naru/protocol";
import { javaMessage } from "../framework/java-exception.ts";
import type { ChangedConfigs } from "./changed-configs.ts";
import { configsOf, resourceTypes, type ResourceType } from "./resources.ts";

/** Runs --alter for a resource. The broker validates the keys and values. */
export async function alterResource(
  admin: ToolAdmin,
  { type, name }: { readonly type: ResourceType; readonly name: string },
  { added, deleted }: ChangedConfigs,
): Promise<void> {
  if (type === "broker-loggers") await checkLoggers(admin, name, { added, deleted });
  const { error, message } = await admin.alterConfigs({
    type: resourceTypes[type],
    name,
    set: Object.fromEntries(added),
    delete: deleted,
  });
  if (error !== "NONE") throw new ProtocolError(error, message ?? javaMessage(error));
}

/** Rejects unknown loggers before anything is changed. */
async function checkLoggers(
  admin: ToolAdmin,
  broker: string,
  { added, deleted }: ChangedConfigs,
): Promise<void> {
  const configs = await configsOf(admin, "broker-loggers", { name: broker, isAll: false });
  const loggers = new Set(configs.map(({ name }) => name));
  const invalid = [...deleted, ...added.keys()].filter((name) => !loggers.has(name));
  if (invalid.length > 0) throw new Error(`Invalid broker logger(s): ${invalid.join(",")}`);
}
