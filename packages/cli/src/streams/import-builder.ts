import { existsSync, realpathSync } from "node:fs";
import nodeModule, { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import type { StreamsBuilder } from "@naru/streams";
import { importUserModule } from "../import-user-module.ts";
import type { DescribeOptions } from "./streams-options.ts";

type Exports = Record<string, Partial<StreamsBuilder> | null | undefined>;

const SOURCE_CONDITION = "@naru/source";

/** Imports a user's module and returns the StreamsBuilder that it exports. */
export async function importBuilder({
  file,
  export: exportName,
}: Pick<DescribeOptions, "file" | "export">): Promise<StreamsBuilder> {
  const exported = await importModule(file);
  // Detect builders by their methods, because the module may use another copy of the package.
  const names = Object.keys(exported).filter(
    (name) => name === (exportName ?? name) && typeof exported[name]?.globalTable === "function",
  );
  if (new Set(names.map((name) => exported[name])).size === 1)
    return exported[names[0]!] as StreamsBuilder;
  if (names.length > 0)
    throw new Error(`${file} exports the builders ${names.join(", ")}. Choose one with --export.`);
  throw new Error(
    `${file} does not export a matching StreamsBuilder. Add: export const ` +
      `${exportName ?? "builder"} = new StreamsBuilder();`,
  );
}

async function importModule(file: string): Promise<Exports> {
  const sourceConditions = usesCheckout(file) ? [SOURCE_CONDITION] : [];
  // The hook matters only in a checkout. Bun has no `registerHooks`.
  const hooks = nodeModule.registerHooks?.({
    resolve(specifier, context, next) {
      if (!/^@?naru(\/|$)/.test(specifier)) return next(specifier, context);
      const others = [...context.conditions].filter((each) => each !== SOURCE_CONDITION);
      return next(specifier, { ...context, conditions: [...sourceConditions, ...others] });
    },
  });
  try {
    return await importUserModule<Exports>(file);
  } finally {
    hooks?.deregister();
  }
}

/**
 * Returns whether the file resolves Naru to a checkout, which may have only TypeScript sources.
 * Installed packages must use their compiled files, as Node does not strip types in node_modules.
 */
function usesCheckout(file: string): boolean {
  const directories = createRequire(pathToFileURL(file)).resolve.paths("@naru/streams") ?? [];
  const packageDir = directories
    .map((directory) => `${directory}/@naru/streams`)
    .find((each) => existsSync(each));
  return packageDir !== undefined && !realpathSync(packageDir).includes("node_modules");
}
