import { parseProperties } from "@naru/config";
import { stringKeyOrder } from "@naru/protocol";
import { scalaOrder } from "../framework/scala-order.ts";
import type { Services } from "../../services.ts";
import type { ToolOptions } from "./flags.ts";

/** The changes of --alter, in the order in which Kafka's tool sends them. */
export interface ChangedConfigs {
  readonly added: ReadonlyMap<string, string>;
  readonly deleted: readonly string[];
}

/** Reads --add-config, --add-config-file and --delete-config. */
export async function changedConfigs(
  options: ToolOptions,
  services: Services,
): Promise<ChangedConfigs> {
  const added = new Map<string, string>();
  const file = options.text("add-config-file");
  if (file !== undefined) {
    for (const { key, value } of parseProperties(await services.readText(file))) {
      added.set(key, value);
    }
  }
  for (const [key, value] of pairsOf(options.text("add-config"))) added.set(key, value);

  for (const key of added.keys()) {
    if (!/^[$a-zA-Z0-9._-]*$/.test(key)) {
      throw new Error(`Invalid character found for config key: ${key}`);
    }
  }

  const order = scalaOrder(stringKeyOrder([...added.keys()]));
  const deleted = options.all("delete-config").flatMap((list) => list.split(","));
  return {
    added: new Map(order.map((key) => [key, added.get(key) ?? ""])),
    deleted: deleted.filter((key) => key !== "").map((key) => key.trim()),
  };
}

/** Matches commas outside brackets: [compact,delete] is one value. */
const commas = /,(?=[^\]]*(?:\[|$))/;
const equals = /\s*=\s*(?=[^\]]*(?:\[|$))/;

function pairsOf(text: string | undefined): [string, string][] {
  if (text === undefined) return [];
  const parts = text.split(commas);
  // Java's String.split drops trailing empty strings.
  if (parts.length > 1) while (parts.at(-1) === "") parts.pop();
  return parts.map((entry) => {
    const [key = "", value, ...rest] = entry.split(equals);
    if (value === undefined || rest.length > 0) {
      throw new Error(
        'requirement failed: Invalid entity config: all configs to be added must be in the format "key=val" ' +
          'or  "key=[val1,val2]" to group values which contain commas.',
      );
    }
    return [key.trim(), value.replaceAll(/[[\]]/g, "").trim()];
  });
}
