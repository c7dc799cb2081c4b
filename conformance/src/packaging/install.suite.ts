import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { run, type RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { toRequire } from "./documented-tests.ts";
import { projectIn, startBroker } from "./manual-project.ts";
import { nodeVersions, npmProgram, oldNode, toolBinary } from "./node-versions.ts";
import { npmInstallFlags } from "./npm-project.ts";
import { packedProject, testRunners, toolFile } from "./project.ts";
import { checkReadmePrograms } from "./readme-programs.ts";
import { UserProject } from "./user-project.ts";
import type { Suite, SuiteContext } from "../runner/suite.ts";

const START_LIMIT_MS = 60_000;
const INSTALLED_BYTES_MAX = 25_000_000;
/** Pairs of a major version of npm and a source. `--all` runs every pair. */
const installations = [
  [11, "tarball"],
  [12, "tarball"],
  [12, "git URL"],
  [11, "git URL"],
] as const;
const exampleOutputs: Readonly<Record<string, RegExp>> = {
  "job-queue": /Dead letter: /,
  "email-send": /Email 7, whose server does not exist/,
  flights: /Both topics hold the 200,000 flights/,
};
const roundTrip = readProgram("round-trip.mjs");

/** Installs the `naru` package into an empty project and uses it. The git URL installs HEAD. */
export const install: Suite = {
  name: "install",
  about: "the naru package from a tarball and a git URL: npm, pnpm, esbuild",
  targets: ["naru"],
  buildsPackages: true,
  needs: [nodeVersions, testRunners],
  limitMs: 1_800_000,
  checkLimitMs: 600_000,
  async run(context) {
    const { directory, check } = context;
    const packed = await packedProject();
    const tarball = packed.tarballOf("naru");
    const installDirectory = path.join(packed.directory, "node_modules/naru");
    await check("the links of the README and the manual stay within the package", () =>
      assert.deepEqual(brokenLinks(installDirectory), []),
    );
    await check("the SBOM and the license file list the same bundled packages", () =>
      checkThirdPartyFiles(installDirectory),
    );
    // The demo mostly waits, so it runs during the other checks.
    const demo = await startDemo(context, tarball);

    const sources = {
      tarball: [tarball],
      "git URL": ["--allow-git=root", `git+${pathToFileURL(repository).href}`],
    };
    if (!context.isLong) context.note("--all adds: the git URL, and further examples");
    for (const [npmMajor, source] of context.isLong ? installations : installations.slice(0, 2))
      await checkNpmInstall(context, npmMajor, source, sources[source]);

    const project = new UserProject(path.join(directory, "pnpm"));
    await check("pnpm installs the tarball", async () => {
      await project.run([toolBinary("pnpm"), "add", tarball]);
      await useLibraries(project);
      await useCommand(project, [toolBinary("pnpm"), "exec", "naru"]);
    });
    await check("the schema registry and its serdes work with require", () =>
      requireSchemas(project),
    );
    for (const format of context.isLong ? (["cjs", "esm"] as const) : (["esm"] as const)) {
      await check(`a program runs after esbuild has bundled it to ${format}`, () =>
        runBundled(project, new UserProject(path.join(directory, format)), format),
      );
    }
    await check("on an older Node.js, each way to start names the required version", () =>
      startOnOldNode(installDirectory),
    );
    await check("naru accepts the objects, errors and types of @naru/client", () =>
      runMixed(packed.directory),
    );
    for (const name of context.isLong ? Object.keys(exampleOutputs) : ["job-queue"]) {
      await check(`a copy of examples/${name} runs`, () =>
        runCopiedExample(new UserProject(path.join(directory, name)), {
          name,
          installDirectory,
        }),
      );
    }
    await check("naru demo passes, and uses no other broker", async () => {
      assert.equal((await demo.exited).code, 0, demo.output);
      assert.match(demo.stdout, /^Console: http:[^]* (\d+) orders: \1 shipped once/);
      assert.equal(demo.stderr, "");
    });
  },
};

function readProgram(name: string): string {
  return fs.readFileSync(
    path.join(repository, "conformance/programs/installed-package", name),
    "utf8",
  );
}

function brokenLinks(root: string): string[] {
  const pages = fs.globSync(["README.md", "docs/*.md", "docs/!(decisions)/*.md"], { cwd: root });
  assert.ok(pages.length > 50, `the package has only ${pages.length} pages`);
  return pages.flatMap((page) =>
    Array.from(
      fs.readFileSync(path.join(root, page), "utf8").matchAll(/\]\(([^)#:]+)[#)]/g),
      ([, target]) => path.join(path.dirname(page), target!),
    ).filter((target) => !fs.existsSync(path.join(root, target))),
  );
}

function checkThirdPartyFiles(root: string): void {
  const read = (name: string): string => fs.readFileSync(path.join(root, "dist", name), "utf8");
  const sbom: { components: { name: string }[] } = JSON.parse(read("sbom.cdx.json"));
  const names = sbom.components.map(({ name }) => name);
  const licensed = read("THIRD-PARTY-LICENSES.txt").match(/(?<=^===== )\S+/gm);
  assert.deepEqual(names, [...licensed!]);
  // One package each of the libraries, the command and the console's page.
  for (const name of ["ajv", "commander", "preact"]) assert.ok(names.includes(name), name);
}

async function checkNpmInstall(
  { directory, check, note, isLong }: SuiteContext,
  npmMajor: number,
  source: string,
  args: readonly string[],
): Promise<void> {
  const title = `npm ${npmMajor}, ${source}`;
  const project = new UserProject(path.join(directory, title.replaceAll(/\W+/g, "-")));
  const npm = ["node", npmProgram(npmMajor)];
  await check(`${title}: installs without an install script`, async () => {
    await project.run([...npm, "install", "--engine-strict", "--no-audit", "--no-fund", ...args]);
    const lock = fs.readFileSync(path.join(project.directory, "package-lock.json"), "utf8");
    assert.doesNotMatch(lock, /hasInstallScript|node_modules\/(node-|@naru|@nestjs|@harperfast)/);
    const monitoring = path.join(project.directory, "node_modules/naru/docs/operating/monitoring");
    for (const file of ["broker-rules.yml", "broker-dashboard.json"])
      assert.ok(fs.existsSync(path.join(monitoring, file)), file);
    const { packageCount, bytes } = project.installedSize();
    note(`${title}: ${packageCount} packages, ${(bytes / 1e6).toFixed(1)} MB`);
    assert.ok(bytes < INSTALLED_BYTES_MAX, `${bytes} bytes`);
  });
  // The pnpm project repeats these checks on a tarball.
  if (isLong || source !== "tarball") {
    await check(`${title}: import and require work`, () => useLibraries(project));
    await check(`${title}: the command works`, () =>
      useCommand(project, [...npm, "exec", "--no", "--", "naru"]),
    );
  }

  const manual = await projectIn(project.directory);
  await using _broker = await startBroker(manual);
  await checkReadmePrograms(manual, (name, body) => check(`${title}: ${name}`, body));
}

async function startOnOldNode(installDirectory: string): Promise<void> {
  const env = { PATH: [path.dirname(oldNode), process.env["PATH"]].join(path.delimiter) };
  const commands = [
    ["node", npmProgram(11), "start"],
    ["node", npmProgram(11), "test"],
    ["bin/naru", "--version"],
    [path.join(installDirectory, "bin/naru"), "--version"],
    [path.join(installDirectory, "../.bin/naru"), "--version"],
  ];

  for (const [command, ...args] of commands) {
    const { code, stderr } = await run(command!, args, { cwd: repository, env });
    assert.equal(code, 1, command);
    assert.match(stderr, /^naru: Node\.js 26 or later is required, but this is 20\.19\.0\.$/m);
  }
}

async function useLibraries(project: UserProject): Promise<void> {
  project.write("round-trip.mjs", roundTrip);
  assert.match(await project.run(["node", "round-trip.mjs"]), /round trip complete/);
  project.write("round-trip.cjs", toRequire(roundTrip));
  assert.match(await project.run(["node", "round-trip.cjs"]), /round trip complete/);
  project.write("one-copy.mjs", readProgram("one-copy.mjs"));
  await project.run(["node", "one-copy.mjs"]);
}

async function requireSchemas(project: UserProject): Promise<void> {
  project.write("schemas.cjs", toRequire(readProgram("schemas.mjs")));
  assert.match(await project.run(["node", "schemas.cjs"]), /round trip complete/);
}

async function useCommand(project: UserProject, naru: readonly string[]): Promise<void> {
  const [port, consolePort] = [await freePort(), await freePort()];
  const server = ["--bootstrap-server", `localhost:${port}`];
  // Run the binary directly, because not every npm version forwards signals through `npx`.
  const flags = [`--port=${port}`, "--console", `--console-port=${consolePort}`];
  const broker = project.start(["node_modules/.bin/naru", "start", ...flags]);
  try {
    await until(
      "the console",
      START_LIMIT_MS,
      () => broker.output.includes("console is at") || undefined,
    );
    await project.run([...naru, "produce", "greetings", ...server], "hello\n");
    const consume = ["consume", "greetings", "--from-beginning", "--exit-at-end", ...server];
    assert.equal(await project.run([...naru, ...consume]), "hello\n");
    for (const tool of [[...naru, "kafka-topics.sh"], ["node_modules/naru/bin/kafka-topics.sh"]]) {
      assert.match(await project.run([...tool, "--list", ...server]), /^greetings$/m);
    }
    const page = (name: string): Promise<string> =>
      fetch(`http://localhost:${consolePort}/${name}`).then((response) => response.text());
    assert.match(await page(""), /main\.js/);
    assert.match(await page("main.js"), /Preact/);
    const hasBroker = async (): Promise<true | undefined> =>
      (await page("api/brokers")).includes(String(port)) || undefined;
    await until("the broker in the console", START_LIMIT_MS, hasBroker);
  } finally {
    broker.signal("SIGTERM");
  }
  assert.equal((await broker.exited).code, 0, broker.output);
}

/** Bundles the program and runs it in a project without dependencies, as on AWS Lambda. */
async function runBundled(
  from: UserProject,
  to: UserProject,
  format: "cjs" | "esm",
): Promise<void> {
  const outfile = path.join(to.directory, format === "cjs" ? "main.cjs" : "main.mjs");
  const stdin = { contents: roundTrip, resolveDir: from.directory };
  const { warnings } = await build({ stdin, outfile, format, bundle: true, platform: "node" });
  assert.deepEqual(warnings, []);
  const running = to.start(["node", outfile]);
  assert.equal((await running.exited).code, 0, running.output);
  assert.match(running.stdout, /round trip complete/);
  assert.match(running.stderr, /NARU_NO_WORKER_THREADS/);
}

async function runMixed(installDirectory: string): Promise<void> {
  const project = new UserProject(path.join(installDirectory, "mixed"));
  project.write("mixed.mts", readProgram("mixed.mts"));
  const options =
    "--strict --module node16 --target es2022 --lib es2024,esnext.disposable --types node";
  await project.run(["node", toolFile("typescript/bin/tsc"), ...options.split(" "), "mixed.mts"]);
  await project.run(["node", "mixed.mjs"]);
}

/** Follows the instructions in examples/README.md. */
async function runCopiedExample(
  project: UserProject,
  { name, installDirectory }: { name: string; installDirectory: string },
): Promise<void> {
  fs.cpSync(path.join(installDirectory, "examples", name), project.directory, { recursive: true });

  const npm = ["node", npmProgram(12)];
  await project.run([...npm, "install", ...npmInstallFlags, installDirectory]);
  assert.match(await project.run([...npm, "start"]), exampleOutputs[name]!);
}

/** Occupies port 9092 only in a network namespace, because the machine may be using it. */
async function startDemo(
  { directory, note }: SuiteContext,
  tarball: string,
): Promise<RunningProcess> {
  const project = new UserProject(path.join(directory, "demo"));
  await project.run(["node", npmProgram(11), "install", ...npmInstallFlags, tarball]);
  project.write("demo.mjs", readProgram("demo.mjs"));

  const setup = "ip link set lo up";
  if ((await run("unshare", ["--net", "sh", "-c", setup])).code === 0)
    return project.start(["unshare", "--net", "sh", "-c", `${setup}; exec node demo.mjs 9092`]);

  note("cannot create a network namespace, so port 9092 is not occupied during the demo");
  return project.start(["node", "demo.mjs", "0"]);
}
