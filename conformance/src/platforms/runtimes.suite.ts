import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { run } from "@naru/harness/processes";
import { nodeVersions, toolBinary } from "../packaging/node-versions.ts";
import { SkipError, type Suite } from "../runner/suite.ts";
import { runServerlessProducer } from "./serverless.ts";
import { execute, installNaru, runSmokeTest, STEP_LIMIT_MS } from "./smoke-project.ts";

const commands = {
  Bun: [toolBinary("bun")],
  Deno: [toolBinary("deno"), "run", "--allow-all"],
};

export const runtimes: Suite = {
  name: "runtimes",
  about: "the smoke test on Bun and Deno, and on Node.js with both localhost addresses",
  targets: ["naru"],
  buildsPackages: true,
  needs: [nodeVersions],
  limitMs: STEP_LIMIT_MS,
  checkLimitMs: 600_000,
  async run({ directory, check }) {
    const project = await installNaru(directory);
    for (const [name, command] of Object.entries(commands)) {
      await check(name, () => runSmokeTest(project, command));
    }

    await check("Node.js, where localhost is ::1 and 127.0.0.1", async () => {
      const node = [...(await dualStackPrefix(directory)), process.execPath];
      const lookup = 'dns.promises.lookup("localhost", { all: true }).then(console.log)';
      assert.match(await execute([...node, "-e", lookup]), /::1[^]*127\.0\.0\.1/);
      await runSmokeTest(project, node);
    });
    await check("Deno imports the client without --allow-sys", async () => {
      fs.writeFileSync(path.join(project, "import.mjs"), 'import "naru/client";');
      await execute(
        [toolBinary("deno"), "run", "--allow-env", "--allow-read", "import.mjs"],
        project,
      );
    });
    await check("the documented serverless producer", () =>
      runServerlessProducer(project, directory),
    );
  },
};

/** Returns a command prefix under which `localhost` resolves as it does on macOS and Windows. */
async function dualStackPrefix(directory: string): Promise<string[]> {
  const hosts = path.join(directory, "hosts");
  fs.writeFileSync(hosts, "::1 localhost\n127.0.0.1 localhost\n");
  const script = 'mount --bind "$0" /etc/hosts && ip link set lo up && exec "$@"';
  const args = ["--mount", "--net", "sh", "-c", script, hosts];

  const { code, stderr } = await run("unshare", [...args, "true"]);
  if (code !== 0) throw new SkipError(`cannot set up a network namespace: ${stderr.trim()}`);
  return ["unshare", ...args];
}
