import * as path from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";

/** Other people's packages are loaded as they are installed, with their native parts. */
const foreignPackages: Plugin = {
  name: "foreign-packages",
  setup(building) {
    building.onResolve({ filter: /^[@a-z]/ }, ({ path: name }) =>
      name.startsWith("@naru/") ? undefined : { external: true },
    );
  },
};

/** `run.ts` of a folder here, compiled as users' programs are: loading sources costs memory. */
export async function compiled(
  folder: string,
  jobs: readonly { moduleUrl: string }[] = [],
): Promise<string> {
  const outdir = path.join(import.meta.dirname, "../../dist", folder);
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
    plugins: [foreignPackages],
  });
  return path.join(outdir, "run.js");
}
