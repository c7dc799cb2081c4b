import * as path from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";

/** Other people's packages are loaded as they are installed, with their native parts. */
function packagesOf(checkout: string | undefined): Plugin {
  return {
    name: "packages",
    setup(building) {
      building.onResolve({ filter: /^[@a-z]/ }, ({ path: name, resolveDir, kind }) => {
        if (!name.startsWith("@naru/")) return { external: true };
        if (checkout === undefined || resolveDir === checkout) return undefined;
        // The harness belongs to the load, and earlier checkouts do not have it.
        if (name.startsWith("@naru/harness/")) return undefined;
        return building.resolve(name, { resolveDir: checkout, kind });
      });
    },
  };
}

/**
 * `run.ts` of a folder here, compiled as users' programs are: loading sources costs memory. Our
 * packages come from `checkout`, if one is named.
 */
export async function compiled(
  folder: string,
  jobs: readonly { moduleUrl: string }[] = [],
  checkout?: string,
): Promise<string> {
  const outdir = path.join(import.meta.dirname, "../../dist", checkout ? "before" : "", folder);
  await build({
    entryPoints: [
      path.join(import.meta.dirname, folder, "run.ts"),
      ...jobs.map(({ moduleUrl }) => fileURLToPath(moduleUrl)),
    ],
    entryNames: "[name]",
    outdir,
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    conditions: ["@naru/source"],
    plugins: [packagesOf(checkout)],
  });
  return path.join(outdir, "run.js");
}
