import { existsSync, realpathSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import { messageOf } from "@naru/runtime";
import type { StreamsBuilder } from "@naru/streams";
import type { DescribeOptions } from "./streams-options.ts";

type Exports = Record<string, Partial<StreamsBuilder> | null | undefined>;

const SOURCE = "@naru/source";

/** The builder that a user's module exports. */
export async function importBuilder({
  file,
  export: wanted,
}: DescribeOptions): Promise<StreamsBuilder> {
  const exported = await importModule(file);
  // By its methods, for the file has its own copy of the package.
  const names = Object.keys(exported).filter(
    (name) => name === (wanted ?? name) && typeof exported[name]?.globalTable === "function",
  );
  if (new Set(names.map((name) => exported[name])).size === 1)
    return exported[names[0]!] as StreamsBuilder;
  if (names.length > 0)
    throw new Error(`${file} exports the builders ${names.join(", ")}. Choose one with --export.`);
  throw new Error(
    `${file} exports no such StreamsBuilder. Add: export const ${wanted ?? "builder"} = new StreamsBuilder();`,
  );
}

async function importModule(file: string): Promise<Exports> {
  const own = usesCheckout(file) ? [SOURCE] : [];
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      if (!specifier.startsWith("@naru/")) return next(specifier, context);
      const others = [...context.conditions].filter((each) => each !== SOURCE);
      return next(specifier, { ...context, conditions: [...own, ...others] });
    },
  });
  try {
    return (await import(pathToFileURL(file).href)) as Exports;
  } catch (cause) {
    throw new Error(`${file} could not be imported: ${messageOf(cause)}`, { cause });
  } finally {
    hooks.deregister();
  }
}

/** A checkout's packages may have only sources, and Node runs no TypeScript of installed ones. */
function usesCheckout(file: string): boolean {
  const folders = createRequire(pathToFileURL(file)).resolve.paths("@naru/streams") ?? [];
  const found = folders.map((folder) => `${folder}/@naru/streams`).find((each) => existsSync(each));
  return found !== undefined && !realpathSync(found).includes("node_modules");
}
