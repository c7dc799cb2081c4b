/**
 * Tests the packed package on other platforms. A check that cannot run fails the command.
 *
 *   npm run smoke                     only this machine, on any operating system
 *   npm run platforms [-- SUITE ...]  every suite, as root on Debian; installs Debian packages
 */
import { naruTarget } from "@naru/harness/brokers/naru";
import { killAllProcesses } from "@naru/harness/processes";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { runSuite } from "../runner/runner.ts";
import type { Suite } from "../runner/suite.ts";
import { arm64 } from "./arm64.suite.ts";
import { image } from "./image.suite.ts";
import { runtimes } from "./runtimes.suite.ts";
import { installNaru, runSmokeTest, STEP_LIMIT_MS } from "./smoke-project.ts";
import { wine } from "./wine.suite.ts";

const host: Suite = {
  name: "host",
  about: `Node ${process.versions.node} on ${process.platform}-${process.arch}`,
  targets: ["naru"],
  needs: [],
  limitMs: STEP_LIMIT_MS,
  checkLimitMs: STEP_LIMIT_MS,
  run: ({ directory, check }) =>
    check("the smoke test", async () =>
      runSmokeTest(await installNaru(directory), [process.execPath]),
    ),
};
// `runtimes` needs iproute2, which the suites before it install.
const suites = [host, wine, arm64, image, runtimes];

async function main(names: readonly string[]): Promise<number> {
  const chosen = suites.filter(({ name }) => names.length === 0 || names.includes(name));
  if (chosen.length < names.length) {
    console.error(`platforms: choose from ${suites.map(({ name }) => name).join(", ")}.`);
    return 2;
  }

  const incomplete: string[] = [];
  for (const suite of chosen) {
    const { failed, skipped } = await runSuite(suite, naruTarget, { isLong: false });
    if (failed + skipped > 0) incomplete.push(suite.name);
  }
  console.log(incomplete.length === 0 ? "\nAll passed." : `\nFAILED: ${incomplete.join(", ")}`);
  return incomplete.length === 0 ? 0 : 1;
}

process.on("exit", killAllProcesses).on("exit", removeAllDirectories);
process.on("SIGINT", () => process.exit(130)).on("SIGTERM", () => process.exit(143));
process.exit(await main(process.argv.slice(2)));
