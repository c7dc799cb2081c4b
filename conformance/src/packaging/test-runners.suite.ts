import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { outputWithoutWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import {
  documentedCompileCache,
  guideTests,
  undocumentedTest,
  billingTest,
  writeMigratedProject,
  writeServices,
  writeSharedBrokerProject,
  type TestFile,
} from "./documented-tests.ts";
import { packedProject, testRunners as need } from "./project.ts";
import { defaultArgs, testRunnerKinds, vitest } from "./test-runner.ts";
import type { Suite } from "../runner/suite.ts";

const RUN_LIMIT_MS = 120_000;
const env = { KAFKAJS_NO_PARTITIONER_WARNING: "1" };

/**
 * Runs the documented tests with an embedded broker in each test runner, on the packed packages.
 */
export const testRunners: Suite = {
  name: "test-runners",
  about: "the testing guide's examples under Jest, vitest and node:test",
  targets: ["naru"],
  buildsPackages: true,
  runsAlone: true,
  needs: [need],
  limitMs: 1_200_000,
  checkLimitMs: RUN_LIMIT_MS,
  async run({ check }) {
    const { directory } = await packedProject();
    writeServices(directory);
    const runTest = async ({ name, text, runner }: TestFile): Promise<void> => {
      fs.writeFileSync(path.join(directory, name), text);
      const args = defaultArgs(runner, name);
      // The cluster tests stop brokers on purpose.
      const expected = name.startsWith("cluster") ? UNCODED_WARNINGS : undefined;
      await outputWithoutWarnings(process.execPath, args, {
        cwd: directory,
        expected,
        env,
        limitMs: RUN_LIMIT_MS,
      });
    };
    for (const runner of testRunnerKinds) {
      await check(`the guide's first example runs under ${runner.name}`, () =>
        runTest(billingTest(runner)),
      );
    }
    await check("the CommonJS build finds its worker jobs and native codecs", () =>
      runTest(undocumentedTest("compacted.test.js")),
    );
    await check("the client produces and consumes under Jest", () =>
      runTest(undocumentedTest("client.test.js")),
    );
    for (const name of ["folder.test.mjs", "fake-timers.test.js", "cluster-vitest.test.mjs"]) {
      await check(`${name} passes`, () => runTest(undocumentedTest(name)));
    }
    for (const test of guideTests()) {
      await check(`the guide's ${test.name} passes`, () => runTest(test));
    }
    await check("the tests that moved from Testcontainers pass", async () => {
      const cwd = path.join(directory, "migrated");
      writeMigratedProject(cwd);
      await runVitest(cwd);
    });
    await check("the guide's test files share one broker", async () => {
      const cwd = path.join(directory, "shared");
      writeSharedBrokerProject(cwd);
      await runVitest(cwd);
    });
    for (const runner of testRunnerKinds) {
      const usesCache = !runner.name.startsWith("Jest");
      await check(`${runner.name} ${usesCache ? "saves a" : "saves no"} code cache`, async () => {
        const TMPDIR = newDirectory("code-cache");
        const args = defaultArgs(runner, billingTest(runner).name);
        await output(process.execPath, args, { cwd: directory, env: { ...env, TMPDIR } });
        assert.equal(fs.globSync(`${TMPDIR}/naru-code-cache-*/naru-*`).length > 0, usesCache);
      });
    }
    await check("the guide's NODE_COMPILE_CACHE stores Node's cache and Naru's", () =>
      runWithCompileCache(path.join(directory, "compile-cache")),
    );
  },
};

async function runVitest(cwd: string, moreEnv: Record<string, string> = {}): Promise<void> {
  await outputWithoutWarnings(process.execPath, defaultArgs(vitest, vitest.suffix), {
    cwd,
    env: { ...env, ...moreEnv },
    limitMs: RUN_LIMIT_MS,
  });
}

async function runWithCompileCache(cwd: string): Promise<void> {
  const { name, text } = billingTest(vitest);
  fs.mkdirSync(cwd);
  writeServices(cwd);
  fs.writeFileSync(path.join(cwd, name), text);

  // The first run writes the caches, and the second reads them.
  const NODE_COMPILE_CACHE = documentedCompileCache();
  await runVitest(cwd, { NODE_COMPILE_CACHE });
  await runVitest(cwd, { NODE_COMPILE_CACHE });

  const files = fs.globSync("*/*", { cwd: path.join(cwd, NODE_COMPILE_CACHE) });
  const naruCount = files.filter((file) => path.basename(file).startsWith("naru-")).length;
  assert.ok(naruCount > 0 && naruCount < files.length, `${naruCount} of ${files.length} files`);
}
