import * as fs from "node:fs";
import * as path from "node:path";
import { root } from "../../../../tools/releases/checkout.ts";
import type { PublicModules } from "./public-modules.ts";
import { isProductFile } from "./select-tests.ts";

/**
 * Deletes the product code in a release's checkout, so that no test can run it. Package names,
 * public values and the `naru` command then resolve to the working tree.
 *
 * @param files The release's tracked files. Its `node_modules` links into the working tree.
 */
export function replacePackages(
  checkout: string,
  files: readonly string[],
  publicModules: PublicModules,
): void {
  for (const file of files.filter(isProductFile)) fs.rmSync(path.join(checkout, file));
  // The release's manifest would resolve `naru/*` to its own bundle.
  fs.writeFileSync(path.join(checkout, "package.json"), JSON.stringify({ type: "module" }));

  for (const [file, exports] of publicModules) {
    const lines = [...exports].map(
      ([alias, { name, specifier }]) => `export { ${name} as ${alias} } from "${specifier}";\n`,
    );
    fs.writeFileSync(path.join(checkout, file), lines.join(""));
  }

  const packages = fs
    .readdirSync(path.join(checkout, "packages"))
    .map((name) => (name === "cli" ? "node_modules/naru" : `node_modules/@naru/${name}`));
  for (const link of [...packages, "bin", "packages/cli/bin"]) {
    fs.rmSync(path.join(checkout, link), { recursive: true });
    fs.symlinkSync(path.join(root, link), path.join(checkout, link));
  }
}
