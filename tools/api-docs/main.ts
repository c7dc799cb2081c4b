// Builds the HTML reference of the `naru` package's entry points with TypeDoc.
//
//   npm run api-docs [-- TYPEDOC_OPTION ...]
import { spawnSync } from "node:child_process";
import * as path from "node:path";
import { installOnDemand } from "../install-on-demand.ts";

const modules = installOnDemand(path.join(import.meta.dirname, "typedoc"));
const typedoc = path.join(modules, "typedoc/bin/typedoc");
const options = ["--options", path.join(import.meta.dirname, "typedoc.json")];
const { status } = spawnSync(process.execPath, [typedoc, ...options, ...process.argv.slice(2)], {
  stdio: "inherit",
});
process.exitCode = status ?? 1;
