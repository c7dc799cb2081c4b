import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { build } from "esbuild";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import dependents from "../../programs/kafkajs-dependents/package.json" with { type: "json" };
import type { Suite, SuiteContext } from "../runner/suite.ts";
import { nodeVersions } from "./node-versions.ts";
import { npmProject } from "./npm-project.ts";
import { startNpmRegistry, verdaccio } from "./npm-registry.ts";
import {
  npm,
  pnpm,
  yarnBerry,
  yarnClassic,
  yarnVersions,
  type PackageManager,
} from "./package-managers.ts";
import { packedTarball, testRunners } from "./project.ts";
import { jestCommonJs } from "./test-runner.ts";

const LIMIT_MS = 180_000;
const programs = path.join(import.meta.dirname, "../../programs");
const settings = { "group.initial.rebalance.delay.ms": "0", "offsets.topic.num.partitions": "1" };

/** The tracers and webpack are installed once, and each project installs only the drop-in. */
const toolsDirectory = path.join(cacheDirectory, "kafkajs-layouts");
const toolModules = path.join(toolsDirectory, "node_modules");
const tracerVersions = Object.entries(dependents.dependencies).filter(([name]) =>
  /^(@opentelemetry\/|dd-trace$)/.test(name),
);
const tools = { ...Object.fromEntries(tracerVersions), webpack: "5.114.4", "webpack-cli": "7.3.4" };

interface Layout {
  readonly manager: PackageManager;
  /** The `kafkajs` dependency in package.json. Default: the alias. */
  readonly specifier?: string;
  readonly tracers?: readonly string[];
  /** Whether to run Jest and the bundlers. */
  readonly usesTools?: boolean;
}

interface Project extends Layout {
  readonly directory: string;
}

/** Installs `kafkajs@npm:@naru/kafkajs` from a private registry with each package manager. */
export const kafkajsLayouts: Suite = {
  name: "kafkajs-layouts",
  about: "the drop-in under npm, pnpm and Yarn: tracers, deep imports, Jest and bundlers",
  targets: ["naru"],
  needs: [
    testRunners,
    nodeVersions,
    yarnVersions,
    verdaccio,
    npmProject(toolsDirectory, JSON.stringify({ dependencies: tools })),
  ],
  buildsPackages: true,
  limitMs: 1_200_000,
  checkLimitMs: LIMIT_MS,
  async run(context) {
    const { check, directory } = context;
    const tarball = await packedTarball("@naru/kafkajs");
    await using registry = await startNpmRegistry(path.join(directory, "registry"));
    const publish = ["publish", tarball, `--registry=${registry.url}`];
    await output("npm", publish, { cwd: directory, env: registry.env, limitMs: LIMIT_MS });

    const url = `${registry.url}@naru/kafkajs/-/${path.basename(tarball).replace("naru-", "")}`;
    for (const [index, layout] of layoutsOf(url, context).entries()) {
      const { manager } = layout;
      const project = { ...layout, directory: path.join(directory, `project-${index}`) };
      await check(`${manager.name}: deep imports resolve to the same class`, async () => {
        await install(project, registry.url);
        await node(project, ["imports.cjs"]);
      });

      await checkTracers(context, project);
      if (manager === npm) await checkNpmTree(context, project);
      if (layout.usesTools === true) await checkTools(context, project);
      if (manager === pnpm) await checkStripped(context, project);
    }
  },
};

function layoutsOf(tarballUrl: string, { isLong }: SuiteContext): Layout[] {
  const plugAndPlay = yarnBerry("pnp");
  const common = [
    { manager: npm, usesTools: isLong },
    { manager: pnpm, usesTools: true },
    { manager: { ...plugAndPlay, name: "Yarn Berry (pnp, tarball)" }, specifier: tarballUrl },
  ];
  if (!isLong) return common;

  const others = [yarnClassic, yarnBerry("node-modules"), yarnBerry("pnpm")];
  return [
    ...common,
    ...others.map((manager) => ({ manager, usesTools: true })),
    // OpenTelemetry does not recognize the alias here (docs/decisions/0036).
    { manager: plugAndPlay, tracers: ["dd-trace"] },
  ];
}

async function install(project: Project, registry: string): Promise<void> {
  const { manager, directory, specifier = "npm:@naru/kafkajs@^2" } = project;
  const manifest = { private: true, dependencies: { kafkajs: specifier } };
  const files = { "package.json": JSON.stringify(manifest), ...manager.files(registry) };

  fs.cpSync(path.join(programs, "kafkajs-layouts"), directory, { recursive: true });
  for (const [name, text] of Object.entries(files))
    fs.writeFileSync(path.join(directory, name), text);
  fs.copyFileSync(
    path.join(programs, "kafkajs-dependents/company.cjs"),
    path.join(directory, "company.cjs"),
  );

  await run(project, manager.install);
}

async function checkTracers({ check, target }: SuiteContext, project: Project): Promise<void> {
  await using broker = await target.start({ settings });
  for (const tracer of project.tracers ?? ["opentelemetry", "dd-trace"]) {
    await check(`${project.manager.name}: ${tracer} records each span once`, async () => {
      const args = ["company.cjs", tracer, broker.bootstrap, toolModules];
      assert.match(await node(project, args), /^done$/m);
    });
  }
}

function checkNpmTree({ check }: SuiteContext, project: Project): Promise<void> {
  return check("npm: ls lists one package, and prune keeps the nested directory", async () => {
    await run(project, ["npm", "prune", "--offline", "--no-audit"]);
    assert.ok(fs.existsSync(nestedModules(project)));

    const listed = await run(project, ["npm", "ls", "--all", "--parseable"]);
    assert.deepEqual(listed.match(/node_modules.*/g), ["node_modules/kafkajs"]);
  });
}

async function checkTools({ check, isLong }: SuiteContext, project: Project): Promise<void> {
  const { name } = project.manager;
  await check(`${name}: Jest loads and mocks the drop-in`, () => runJest(project));
  await check(`${name}: esbuild bundles it without a warning`, () => runEsbuild(project));
  if (!isLong) return;

  await check(`${name}: webpack bundles it without a warning`, () =>
    runWebpack(project, ["--fail-on-warnings"]),
  );
}

function checkStripped({ check, isLong }: SuiteContext, project: Project): Promise<void> {
  return check("the drop-in works after a tool removes nested node_modules", async () => {
    fs.rmSync(nestedModules(project), { recursive: true });

    await node(project, ["imports.cjs"]);
    await runEsbuild(project);
    if (!isLong) return;

    await runJest(project);
    await runWebpack(project, []);
  });
}

async function runJest(project: Project): Promise<void> {
  const config = JSON.stringify({ transform: {} });
  await node(project, [...jestCommonJs.args("jest.test.js"), `--config=${config}`]);
}

async function runEsbuild(project: Project): Promise<void> {
  const { warnings } = await build({
    absWorkingDir: project.directory,
    entryPoints: ["imports.cjs"],
    bundle: true,
    platform: "node",
    outfile: "bundled.cjs",
  });

  assert.deepEqual(warnings, []);
  await node(project, ["bundled.cjs"]);
}

async function runWebpack(project: Project, flags: readonly string[]): Promise<void> {
  const webpack = path.join(toolModules, "webpack/bin/webpack.js");
  const mode = ["--target=node", "--mode=production", "--no-optimization-minimize"];

  await node(project, [webpack, "./imports.cjs", ...mode, ...flags]);
  await node(project, ["dist/main.js"]);
}

function nestedModules({ directory }: Project): string {
  return path.join(directory, "node_modules/kafkajs/dist/node_modules");
}

function node(project: Project, args: readonly string[]): Promise<string> {
  return run(project, [...project.manager.node, ...args]);
}

function run({ directory }: Project, [command = "", ...args]: readonly string[]): Promise<string> {
  return output(command, args, { cwd: directory, limitMs: LIMIT_MS });
}
