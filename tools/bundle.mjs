// Bundles the naru command from the sources, so that it starts several times faster than they do.
//
//   node tools/bundle.mjs
//
// Writes packages/cli/dist/bundle/naru.mjs, its chunks, and each `*.job.ts` (what a worker thread
// runs) as an entry of its own beside them; start.js, which is `naru start` alone; and the
// console's page. Does nothing when no source has changed. Plain JavaScript: it runs before the
// project's own Node is sure to be the one that is called.
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { pageFolder, pageSources, writePage } from "./console-page.mjs";
import { jobEntries, sourceFiles } from "./job-entries.mjs";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const packagesFolder = path.join(root, "packages");
const outFolder = path.join(packagesFolder, "cli/dist/bundle");
const mainFile = path.join(packagesFolder, "cli/src/main.ts");
const stampFile = path.join(outFolder, ".stamp");
// A broker that runs from an older bundle may still load its chunks: keep them for a day.
const OLD_CHUNK_MS = 24 * 60 * 60 * 1000;

/** Changes when a file is added, removed or written. */
function stampOf(files) {
  const hash = createHash("sha256");
  for (const file of [
    ...files,
    fileURLToPath(import.meta.url),
    path.join(root, "package-lock.json"),
  ]) {
    const { size, mtimeMs } = fs.statSync(file);
    hash.update(`${file} ${size} ${mtimeMs}\n`);
  }
  return hash.digest("hex");
}

function isFresh(stamp) {
  if (!fs.existsSync(path.join(outFolder, "naru.mjs")) || !fs.existsSync(pageFolder)) return false;
  return fs.existsSync(stampFile) && fs.readFileSync(stampFile, "utf8") === stamp;
}

const common = {
  absWorkingDir: root,
  outdir: outFolder,
  bundle: true,
  platform: "node",
  target: "node22.18",
  conditions: ["@naru/source"],
  // A native module: loaded when first used, from node_modules.
  external: ["lz4-napi"],
  // V8 keeps the whole text, and two bytes a character once a comment has a diagram. Names stay,
  // for the sake of stack traces.
  minifyWhitespace: true,
  lineLimit: 160,
  sourcemap: true,
  sourcesContent: false,
  metafile: true,
  logLevel: "warning",
};

/** `naru start` as the text of one function, which packages/cli/bin/run-compiled.mjs calls. */
const startScript = {
  entryPoints: { start: path.join(packagesFolder, "cli/src/start-main.ts") },
  format: "cjs",
  // Certificates and the client would add half to its size. `--secure` runs from naru.mjs.
  external: [...common.external, "*/secure-start.ts", "@naru/client/tools"],
  define: { "import.meta.url": "importMetaUrl" },
  banner: { js: '(function (require, importMetaUrl) { "use strict";' },
  footer: { js: "})" },
  // Such a script has no `import()`.
  supported: { "dynamic-import": false },
};

function modules(files) {
  return {
    entryPoints: { naru: mainFile, ...jobEntries(files) },
    outExtension: { ".js": ".mjs" },
    chunkNames: "chunk-[hash]",
    splitting: true,
    format: "esm",
    // Bundled CommonJS, such as yaml, requires Node's own modules.
    banner: {
      js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);",
    },
  };
}

async function bundle(files) {
  const written = [];
  // naru.mjs comes last: that it is there, and new, stands for the whole bundle.
  for (const options of [startScript, modules(files)]) {
    const { metafile } = await build({ ...common, ...options });
    written.push(...Object.keys(metafile.outputs).map((name) => path.basename(name)));
  }
  return written;
}

function removeOldChunks(written) {
  for (const name of fs.readdirSync(outFolder)) {
    const file = path.join(outFolder, name);
    if (written.includes(name) || Date.now() - fs.statSync(file).mtimeMs < OLD_CHUNK_MS) continue;
    fs.rmSync(file);
  }
}

const files = fs
  .readdirSync(packagesFolder)
  .flatMap((name) => sourceFiles(path.join(packagesFolder, name, "src")));
const stamp = stampOf([...files, ...pageSources()]);
if (isFresh(stamp)) {
  // bin/naru compares times alone, and a new test has made its folder newer than the bundle.
  fs.utimesSync(path.join(outFolder, "naru.mjs"), new Date(), new Date());
} else {
  removeOldChunks([...(await bundle(files)), ".stamp"]);
  await writePage();
  fs.writeFileSync(stampFile, stamp);
}
