// Imports every compiled entry point, so run `tsc -b` first. Tests run the sources, and would not
// notice compiled code that throws while it loads.
//
//   npm run check:load
import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "./releases/checkout.ts";
import { allEntryPoints } from "./releases/entry-points.ts";

// @naru/kafkajs has hand-written types outside `dist`, and is published as a bundle.
const entries = allEntryPoints(root, "dist").filter(({ directory, file }) =>
  file.startsWith(path.join(root, directory, "dist")),
);

for (const { specifier, file } of entries) {
  try {
    await import(pathToFileURL(file.replace(/\.d\.ts$/, ".js")).href);
  } catch (error) {
    console.error(`The compiled ${specifier} does not load: ${error.stack}`);
    process.exitCode = 1;
  }
}
