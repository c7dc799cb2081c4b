import * as path from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";

/** Leaves third-party packages unbundled, so that their native addons load. */
function externalPackagesPlugin(checkout: string | undefined): Plugin {
  return {
    name: "packages",
    setup(pluginBuild) {
      pluginBuild.onResolve({ filter: /^[@a-z]/ }, ({ path: name, resolveDir, kind }) => {
        if (!name.startsWith("@naru/")) return { external: true };
        if (checkout === undefined || resolveDir === checkout) return undefined;
        // The harness is part of the load generator, and older checkouts do not have it.
        if (name.startsWith("@naru/harness/")) return undefined;
        return pluginBuild.resolve(name, { resolveDir: checkout, kind });
      });
    },
  };
}

/**
 * Bundles `run.ts` of a subdirectory and returns the output's path. Applications run compiled code,
 * and loading TypeScript sources would use more memory. Naru's packages are resolved in `checkout`,
 * if it is given.
 */
export async function bundleProgram(
  directory: string,
  jobs: readonly { moduleUrl: string }[] = [],
  checkout?: string,
): Promise<string> {
  const outdir = path.join(import.meta.dirname, "../../dist", checkout ? "before" : "", directory);
  await build({
    entryPoints: [
      path.join(import.meta.dirname, directory, "run.ts"),
      ...jobs.map(({ moduleUrl }) => fileURLToPath(moduleUrl)),
    ],
    entryNames: "[name]",
    outdir,
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    conditions: ["@naru/source"],
    plugins: [externalPackagesPlugin(checkout)],
  });
  return path.join(outdir, "run.js");
}
