import * as fs from "node:fs";
import * as path from "node:path";
import { outputWithoutWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import {
  guideTests,
  undocumentedTest,
  billingTest,
  writeMigratedProject,
  writeServices,
  type TestFile,
} from "./documented-tests.ts";
import { packedProject, testRunners as need } from "./project.ts";
import { testRunnerKinds, vitest } from "./test-runner.ts";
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
      const args = runner.args(name);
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
      await outputWithoutWarnings(process.execPath, vitest.args(vitest.suffix), {
        cwd,
        env,
        limitMs: RUN_LIMIT_MS,
      });
    });
  },
};
