// Builds the published files of @naru/kafkajs: a CommonJS bundle that includes Naru's client, with
// files at the paths where tracing libraries instrument KafkaJS (docs/decisions/0036).
//
//   node tools/kafkajs-bundle.mjs
import * as fs from "node:fs";
import { createRequire } from "node:module";
import * as path from "node:path";
import { build } from "esbuild";

const directory = path.join(path.dirname(import.meta.dirname), "packages/kafkajs");
const bundle = path.join(directory, "dist/bundle.js");

// The package has no dependencies, and must not load native modules relative to its own file,
// because `__filename` is undefined when an application bundles it into an ES module.
const withoutNativeModules = {
  name: "without-native-modules",
  setup(bundler) {
    bundler.onLoad({ filter: /native-module\.ts$/ }, () => ({
      contents: "export function loadLz4() {}",
    }));
  },
};

await build({
  absWorkingDir: path.dirname(import.meta.dirname),
  bundle: true,
  format: "cjs",
  platform: "node",
  // As in bundling/library.mjs, because users bundle this file again.
  target: "es2024",
  conditions: ["@naru/source"],
  logLevel: "warning",
  define: { "import.meta.url": "importMetaUrl" },
  banner: { js: `"use strict";` },
  plugins: [withoutNativeModules],
  entryPoints: [path.join(directory, "src/index.ts")],
  outfile: bundle,
});

const names = Object.keys(createRequire(import.meta.url)(bundle)).filter(
  (name) => name !== "Kafka",
);

// Datadog replaces the export of src/index.js. Sentry and New Relic instrument these files.
const hooksDir = path.join(directory, "tracer-hooks");
fs.cpSync(hooksDir, path.join(directory, "src"), { recursive: true });
fs.appendFileSync(
  path.join(directory, "src/index.js"),
  `\nmodule.exports = require("./nested.js")() ?? module.exports;\n`,
);

// Plain assignments let Node.js detect named exports, and let Jest mock them. `__esModule` is not
// set, because transpiled code would then find no default export.
const lines = [
  `const bundle = require("./dist/bundle.js");`,
  `exports.Kafka = require("./src/index.js");`,
  ...names.map((name) => `exports.${name} = bundle.${name};`),
];
fs.writeFileSync(path.join(directory, "index.js"), `${lines.join("\n")}\n`);

// Writes the copy that tracer-hooks/nested.js loads. Tracers read the version from its manifest.
const nestedPackageDir = path.join(directory, "dist/node_modules/kafkajs");
const { name, version, license } = JSON.parse(
  fs.readFileSync(path.join(directory, "package.json")),
);
const filter = (file) => path.basename(file) !== "nested.js";
fs.cpSync(hooksDir, path.join(nestedPackageDir, "src"), { recursive: true, filter });
fs.copyFileSync(path.join(directory, "index.js"), path.join(nestedPackageDir, "index.js"));
fs.writeFileSync(
  path.join(nestedPackageDir, "package.json"),
  JSON.stringify({ name, version, license }),
);
fs.mkdirSync(path.join(nestedPackageDir, "dist"), { recursive: true });
fs.writeFileSync(
  path.join(nestedPackageDir, "dist/bundle.js"),
  `module.exports = require("../../../bundle.js");\n`,
);
