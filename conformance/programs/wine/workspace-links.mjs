// Wine shows a link as an ordinary directory, and Node does not strip types inside node_modules.
// This hook resolves the links of the workspaces, which are junctions on Windows.
import * as fs from "node:fs";
import { registerHooks } from "node:module";

const root = new URL("../../../", import.meta.url);
const { packages } = JSON.parse(fs.readFileSync(new URL("package-lock.json", root), "utf8"));
const links = Object.entries(packages)
  .filter(([, { link }]) => link)
  .map(([name, { resolved }]) => ({ from: `${root}${name}/`, to: `${root}${resolved}/` }));

/** File lookups are slow under Wine, so each workspace export is resolved once. */
const workspaceExports = new Map();

registerHooks({
  resolve(specifier, context, nextResolve) {
    const url = /^\..*\.ts$/.test(specifier)
      ? new URL(specifier, context.parentURL).href
      : workspaceExports.get(specifier);
    if (url?.endsWith(".ts")) return { url, format: "module-typescript", shortCircuit: true };

    const result = nextResolve(specifier, context);
    const link = links.find(({ from }) => result.url.startsWith(from));
    if (link === undefined) return result;
    workspaceExports.set(specifier, result.url.replace(link.from, link.to));
    return { ...result, url: workspaceExports.get(specifier) };
  },
});
