// Builds and checks a release, and shows what npm would publish. It publishes nothing.
//
//   npm run release
import { spawnSync } from "node:child_process";
import * as path from "node:path";

const root = path.dirname(import.meta.dirname);
const packageSuites = [
  "install",
  "packed-packages",
  "packed-client",
  "packed-kafkajs",
  "test-runners",
  "nestjs",
];
const publish = "npm publish --access public --workspace packages --include-workspace-root";
const steps = [
  "npm run bundle",
  "npm run check",
  "npm test",
  `node --conditions=@naru/source conformance/src/main.ts --suite ${packageSuites.join(" --suite ")}`,
  `${publish} --dry-run`,
];

function fail(message) {
  console.error(`release: ${message}`);
  process.exit(1);
}

const status = spawnSync("git", ["status", "--porcelain"], { cwd: root, encoding: "utf8" });
if (status.stdout !== "")
  fail("the working tree must be a clean git checkout. Commit your changes.");
for (const step of steps) {
  console.log(`release: ${step}`);
  const { status: code } = spawnSync(step, { cwd: root, stdio: "inherit", shell: true });
  if (code !== 0) fail(`'${step}' failed with exit code ${code}.`);
}
console.log(`release: all checks passed. To publish, run:\n  ${publish}`);
