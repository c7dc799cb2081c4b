import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { type ProcessResult, output, run, RunningProcess } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import conformance from "../../package.json" with { type: "json" };
import type { Suite } from "../runner/suite.ts";
import { billingTestAsWritten, writeServices } from "./documented-tests.ts";
import { type NpmRegistry, startNpmRegistry, verdaccio } from "./npm-registry.ts";
import { packedProject, testRunners, toolFile } from "./project.ts";
import { vitest, withLongWaits } from "./test-runner.ts";

const LIMIT_MS = 400_000;

/** The tarballs of a release. */
interface Release {
  readonly directory: string;
  readonly version: string;
}

/** The working directory and the environment of a user's commands. */
interface Shell {
  readonly cwd: string;
  readonly env: NpmRegistry["env"];
  readonly limitMs: number;
}

/** Rehearses the npm part of a release. The long form first gives a clone of HEAD a new version. */
export const publishing: Suite = {
  name: "publishing",
  about: "publishing to a registry on loopback, and using the packages from an empty directory",
  targets: ["naru"],
  buildsPackages: true,
  needs: [verdaccio, testRunners],
  limitMs: 1_800_000,
  checkLimitMs: LIMIT_MS,
  async run({ check, directory, isLong, note }) {
    if (!isLong) note("--all adds: set-version in a fresh clone");
    const release = isLong
      ? await packNewVersion(path.join(directory, "clone"))
      : await packCheckout();
    await using registry = await startNpmRegistry(path.join(directory, "registry"));
    const emptyDirectory = (name: string): Shell => {
      fs.mkdirSync(path.join(directory, name));
      return { cwd: path.join(directory, name), env: registry.env, limitMs: LIMIT_MS };
    };

    await check("a second run publishes the packages that the first run did not", async () => {
      const { cwd } = emptyDirectory("interrupted");
      const client = `naru-client-${release.version}.tgz`;
      fs.cpSync(path.join(release.directory, client), path.join(cwd, client));
      assert.match((await publish(cwd, registry)).stdout, /1 published, 0 skipped/);

      const { stdout, stderr } = await publish(release.directory, registry);
      assert.match(stdout, /2 published, 1 skipped/, stderr);
    });
    await check("npx naru start serves npx naru produce and consume", () =>
      useNpx(emptyDirectory("npx"), release),
    );
    await check("the guide's test passes with kafkajs@npm:@naru/kafkajs", () =>
      runBillingTest(emptyDirectory("project")),
    );
    await check("@naru/client installs by name and loads", () =>
      importClient(emptyDirectory("client")),
    );
    await check("a changed package is rejected until it has a new version", async () => {
      const same = await publishStub(emptyDirectory("same"), release.version, registry);
      assert.equal(same.code, 1);
      assert.match(same.stderr, /already published with other contents/);

      const next = await publishStub(emptyDirectory("next"), "100.0.0", registry);
      assert.match(next.stdout, /1 published, 0 skipped/, next.stderr);
    });
  },
};

async function packCheckout(): Promise<Release> {
  const { files } = await packedProject();
  return { directory: path.dirname(files[0]!), version: conformance.version };
}

async function packNewVersion(clone: string): Promise<Release> {
  const version = "99.0.0";
  const options = { cwd: clone, limitMs: LIMIT_MS };
  const url = "https://example.com/owner/naru";

  await output("git", ["clone", "--quiet", repository, clone]);
  await output("npm", ["run", "set-version", "--", version, "--repository", url], options);
  await output("npm", ["run", "pack"], options);
  return { directory: path.join(clone, "packed"), version };
}

function publish(directory: string, { url, env }: NpmRegistry): Promise<ProcessResult> {
  const script = path.join(repository, "tools/publishing/publish.ts");
  return run(process.execPath, [script, directory, "--registry", url], { env, limitMs: LIMIT_MS });
}

/** Publishes an empty package under the name of a real one. */
async function publishStub(
  shell: Shell,
  version: string,
  registry: NpmRegistry,
): Promise<ProcessResult> {
  const manifest = JSON.stringify({ name: "@naru/client", version });
  fs.writeFileSync(path.join(shell.cwd, "package.json"), manifest);
  await output("npm", ["pack"], shell);

  return publish(shell.cwd, registry);
}

async function useNpx(shell: Shell, { version }: Release): Promise<void> {
  const port = await freePort();
  const naru = (args: readonly string[], input = ""): Promise<string> =>
    output("npx", ["naru", ...args, `--bootstrap-server=localhost:${port}`], { ...shell, input });

  // A process group of its own lets the test signal all its processes, as Ctrl-C does.
  const start = ["npx", "--yes", "naru", "start", `--port=${port}`];
  const broker = new RunningProcess("setsid", start, shell);
  try {
    await until("the broker", LIMIT_MS, () => {
      if (!broker.isRunning) throw new PermanentError(broker.output);
      return broker.stdout.includes(`localhost:${port}`) || undefined;
    });
    assert.ok(broker.stdout.includes(version), broker.output);

    await naru(["produce", "greetings"], "hello\n");
    const consumed = await naru(["consume", "greetings", "--from-beginning", "--exit-at-end"]);
    assert.equal(consumed, "hello\n");
  } finally {
    if (broker.isRunning) process.kill(-broker.pid, "SIGINT");
    await broker.exited;
  }
  assert.ok(fs.existsSync(path.join(shell.cwd, "naru-data/greetings-0")));
}

async function runBillingTest(shell: Shell): Promise<void> {
  const modules = path.join(shell.cwd, "node_modules");
  await output("npm", ["init", "--yes"], shell);
  await output("npm", ["install", "naru", "kafkajs@npm:@naru/kafkajs"], shell);
  const dropIn = fs.readFileSync(path.join(modules, "kafkajs/package.json"), "utf8");
  assert.equal(JSON.parse(dropIn).name, "@naru/kafkajs");

  fs.symlinkSync(toolFile("vitest"), path.join(modules, "vitest"));
  writeServices(shell.cwd);
  fs.writeFileSync(path.join(shell.cwd, "billing.test.mjs"), withLongWaits(billingTestAsWritten()));
  const args = vitest.args("billing.test.mjs");
  assert.match(await output(process.execPath, args, shell), /1 passed/);
}

async function importClient(shell: Shell): Promise<void> {
  await output("npm", ["init", "--yes"], shell);
  await output("npm", ["install", "@naru/client"], shell);
  await output(
    process.execPath,
    ["--input-type=module", "--eval", 'import "@naru/client";'],
    shell,
  );
}
