// Runs after `npm install` in a checkout, including the temporary clone that npm creates for a git
// URL. The script is in this workspace because npm warns about a `prepare` script in the root.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

function run(script, ...args) {
  const file = fileURLToPath(new URL(script, import.meta.url));
  const { status } = spawnSync(process.execPath, [file, ...args], { stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

run("setup.mjs", "after-install");
run("bundle.mjs", "--pack");
