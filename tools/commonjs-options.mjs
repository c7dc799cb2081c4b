import * as fs from "node:fs";
import * as path from "node:path";

/** Returns esbuild options for bundling the sources of the package in `directory` as CommonJS. */
export function commonJsOptions(directory) {
  const { engines } = JSON.parse(fs.readFileSync(path.join(directory, "package.json"), "utf8"));
  return {
    absWorkingDir: path.dirname(import.meta.dirname),
    bundle: true,
    format: "cjs",
    platform: "node",
    target: engines.node.replace(">=", "node"),
    conditions: ["@naru/source"],
    logLevel: "warning",
    // Jobs and native codecs are located through `import.meta.url`, which CommonJS lacks.
    define: { "import.meta.url": "importMetaUrl" },
    banner: {
      js: `"use strict";\nconst importMetaUrl = require("node:url").pathToFileURL(__filename).href;`,
    },
  };
}
