// What npm runs in a package before it packs it: compiles it anew, bundles its command and its
// CommonJS form where it has them, and lays the licence beside it.
//
//   npm pack -w packages/broker      (or `npm publish`; the working folder is the package's)
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { writePage } from "./console-page.mjs";

const root = path.dirname(import.meta.dirname);
const folder = process.cwd();
const {
  name: packageName,
  bin,
  exports = {},
} = JSON.parse(fs.readFileSync(path.join(folder, "package.json"), "utf8"));

function run(...words) {
  // Standard output is npm's: it prints the names of what it packed.
  const stdio = ["ignore", 2, "inherit"];
  const { status } = spawnSync(process.execPath, words, { cwd: folder, stdio });
  if (status !== 0) process.exit(status ?? 1);
}

// The compiler never removes what a source that is gone left behind.
fs.rmSync(path.join(folder, "dist"), { recursive: true, force: true });
if (packageName === "@naru/kafkajs") run(path.join(root, "tools/kafkajs-bundle.mjs"));
else run(path.join(root, "node_modules/typescript/bin/tsc"), "-b", "tsconfig.build.json");
if (Object.values(exports).some((target) => target.require !== undefined)) {
  run(path.join(root, "tools/commonjs.mjs"), path.basename(folder));
}
if ("./page/*" in exports) await writePage();
if (bin !== undefined) run(path.join(root, "tools/bundle.mjs"));
for (const name of ["LICENSE", "NOTICE"]) {
  fs.copyFileSync(path.join(root, name), path.join(folder, name));
}
