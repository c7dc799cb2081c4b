import * as fs from "node:fs";
import * as path from "node:path";

/** esbuild's options for a CommonJS bundle of the package in `folder`, from the sources. */
export function commonJsOptions(folder) {
  const { engines } = JSON.parse(fs.readFileSync(path.join(folder, "package.json"), "utf8"));
  return {
    absWorkingDir: path.dirname(import.meta.dirname),
    bundle: true,
    format: "cjs",
    platform: "node",
    target: engines.node.replace(">=", "node"),
    conditions: ["@naru/source"],
    logLevel: "warning",
    // Jobs and native codecs are found from `import.meta.url`, which CommonJS does not have.
    define: { "import.meta.url": "importMetaUrl" },
    banner: {
      js: `"use strict";\nconst importMetaUrl = require("node:url").pathToFileURL(__filename).href;`,
    },
  };
}
