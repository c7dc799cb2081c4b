import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";
import { install, packedProject, testRunners } from "./project.ts";
import { jestCommonJs, nodeTest, vitest } from "./test-runner.ts";

const LIMIT_MS = 120_000;
const programs = path.join(import.meta.dirname, "../../programs/toolchains");
const tools = [
  "@yarnpkg/cli-dist@4.19.0",
  "jest-environment-jsdom@30.5.2",
  "webpack@5.114.4",
  "webpack-cli@7.3.4",
];

/** Tests the packed packages with tools that replace Node's globals, timers or module loading. */
export const toolchains: Suite = {
  name: "toolchains",
  about: "Jest's jsdom, fake timers before the import, webpack and Yarn Plug'n'Play",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 1_200_000,
  checkLimitMs: LIMIT_MS,
  async run({ check, directory }) {
    const { files, tarballOf } = await packedProject();
    const dropIn = files.filter((file) => path.basename(file).startsWith("naru-kafkajs"));
    const project = await install("toolchains", [tarballOf("naru"), ...dropIn, ...tools]);
    fs.cpSync(programs, project, { recursive: true });
    const node = (args: readonly string[]): Promise<string> =>
      output(process.execPath, args, { cwd: project, limitMs: LIMIT_MS });
    const jest = (config: object): string[] => [
      ...jestCommonJs.args("jest.test.js"),
      `--config=${JSON.stringify(config)}`,
    ];
    const runs = {
      "Jest's jsdom environment": jest({ testEnvironment: "jsdom" }),
      "Jest with global fake timers": jest({ fakeTimers: { enableGlobally: true } }),
      "Vitest with fake timers before the import": [...vitest.args("vitest.test.mjs"), "--globals"],
      "node:test with fake timers before the import": nodeTest.args("node.test.mjs"),
    };
    for (const [name, args] of Object.entries(runs))
      await check(name, async () => void (await node(args)));
    await check("webpack bundles a module handler without a warning", async () => {
      const flags = [
        "--target=node",
        "--mode=production",
        "--no-optimization-minimize",
        "--fail-on-warnings",
      ];
      await node(["node_modules/webpack/bin/webpack.js", "./webpack-main.mjs", ...flags]);
      assert.match(await node(["dist/main.js"]), /handled book/);
    });
    await check("a broker uses a data directory under Yarn Plug'n'Play", () =>
      runWithYarn(path.join(project, "node_modules/@yarnpkg/cli-dist/bin/yarn.js"), {
        cwd: path.join(directory, "yarn"),
        tarball: tarballOf("naru"),
      }),
    );
  },
};

async function runWithYarn(
  yarn: string,
  { cwd, tarball }: { cwd: string; tarball: string },
): Promise<void> {
  fs.cpSync(programs, cwd, { recursive: true });
  fs.writeFileSync(path.join(cwd, "package.json"), "{}");
  fs.writeFileSync(path.join(cwd, "yarn.lock"), "");
  // Yarn does not read npm's configuration.
  const registry = new URL((await output("npm", ["config", "get", "registry"], { cwd })).trim());
  const env = {
    YARN_NPM_REGISTRY_SERVER: registry.href,
    YARN_ENABLE_GLOBAL_CACHE: "false",
    YARN_ENABLE_MIRROR: "false",
    YARN_ENABLE_TELEMETRY: "false",
    YARN_NODE_LINKER: "pnp",
  };
  const program = `require("./service.cjs")({ dataDir: "data" })`;
  for (const args of [
    ["add", `naru@file:${tarball}`],
    ["node", "--eval", program],
  ])
    await output(process.execPath, [yarn, ...args], { cwd, env, limitMs: LIMIT_MS });
  assert.ok(fs.existsSync(path.join(cwd, "data/orders-0")));
}
