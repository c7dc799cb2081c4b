import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import type { Suite } from "./suite.ts";

/** Shared with tools/test.mjs and .ci/run. Node validates each entry against its source text. */
const directory = path.join(repository, "node_modules/.cache/naru/compiled");

/**
 * Lets the suite's child processes reuse stripped and compiled TypeScript. Installed packages run
 * without NODE_COMPILE_CACHE, as they do for users.
 */
export function selectCompileCache({ buildsPackages }: Suite): void {
  if (buildsPackages === true) delete process.env["NODE_COMPILE_CACHE"];
  else process.env["NODE_COMPILE_CACHE"] = directory;
}
