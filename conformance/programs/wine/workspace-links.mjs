// Wine shows a link as an ordinary directory, and Node does not strip types inside node_modules.
// This hook resolves the links of the workspaces, which are junctions on Windows.
import * as fs from "node:fs";
import { registerHooks } from "node:module";

const root = new URL("../../../", import.meta.url);
const { packages } = JSON.parse(fs.readFileSync(new URL("package-lock.json", root), "utf8"));
const links = Object.entries(packages)
  .filter(([, { link }]) => link)
  .map(([name, { resolved }]) => ({ from: `${root}${name}/`, to: `${root}${resolved}/` }));

registerHooks({
  resolve(specifier, context, nextResolve) {
    const result = nextResolve(specifier, context);
    const link = links.find(({ from }) => result.url.startsWith(from));
    return link === undefined ? result : { ...result, url: result.url.replace(link.from, link.to) };
  },
});
