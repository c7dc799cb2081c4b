// Builds and checks a release, and writes its tarballs to `packed/`. It publishes nothing.
//
//   npm run release [-- --tag vVERSION --repository URL --skip-ci]
//
// The release workflow passes all options. The tag and the URL must match package.json.
// --skip-ci omits the checks that the workflow's ci job runs.
import { spawnSync } from "node:child_process";
import * as path from "node:path";
import { parseArgs } from "node:util";
import manifest from "../package.json" with { type: "json" };
import { repositoryUrlOf } from "./publishing/version-edits.ts";
import { readTree } from "./tidy/tree.ts";

const root = path.dirname(import.meta.dirname);
const ciSteps = [
  "npm run check",
  "npm test",
  "npm run test:slow",
  "npm run conformance -- --shard packaging --shard distribution",
];

function fail(message) {
  console.error(`release: ${message}`);
  process.exit(1);
}

const {
  tag,
  repository,
  "skip-ci": skipsCi,
} = parseArgs({
  options: {
    tag: { type: "string" },
    repository: { type: "string" },
    "skip-ci": { type: "boolean" },
  },
}).values;
if (tag !== undefined && tag !== `v${manifest.version}`)
  fail(`the tag is ${tag}, but the version is ${manifest.version}. Run 'npm run set-version'.`);
// npm rejects provenance from another repository than the one in the manifest.
if (repository !== undefined && repository !== repositoryUrlOf(readTree(root)))
  fail(`package.json does not name ${repository}. Run 'npm run set-version' with --repository.`);

const status = spawnSync("git", ["status", "--porcelain"], { cwd: root, encoding: "utf8" });
if (status.stdout !== "")
  fail("the working tree must be a clean git checkout. Commit your changes.");

const steps = ["npm run bundle", ...(skipsCi ? [] : ciSteps), "npm run pack"];
for (const step of steps) {
  console.log(`release: ${step}`);
  const { status: code } = spawnSync(step, { cwd: root, stdio: "inherit", shell: true });
  if (code !== 0) fail(`'${step}' failed with exit code ${code}.`);
}
console.log(`release: all checks passed. To publish, push the tag v${manifest.version}.`);
