import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { freePorts } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import { makeCertificate, TestKeys } from "@naru/harness/security/test-keys";
import { runNpm } from "../../../tools/run-npm.ts";
import { npmInstallFlags } from "../packaging/npm-project.ts";
import { packedTarball } from "../packaging/project.ts";

/** Time limit of an installation or of a test run on an emulator. */
export const STEP_LIMIT_MS = 1_800_000;
const PORT_COUNT = 4;

/** Runs a slow command that must succeed, and returns its standard output. */
export function execute([command = "", ...args]: readonly string[], cwd = "."): Promise<string> {
  const env = { DO_NOT_TRACK: "1", DENO_NO_UPDATE_CHECK: "1" };
  return output(command, args, { cwd, env, limitMs: STEP_LIMIT_MS });
}

/** Installs the packed `naru` into a new project in `directory`. Returns the project's path. */
export async function installNaru(directory: string, npmFlags: string[] = []): Promise<string> {
  const project = path.join(directory, "my project");
  fs.mkdirSync(project);
  fs.writeFileSync(path.join(project, "package.json"), `{ "private": true }\n`);

  runNpm(["install", ...npmInstallFlags, ...npmFlags, await packedTarball("naru")], project);
  return project;
}

/** Runs the smoke test in a project that has `naru`. `runtime` is the command for a script. */
export async function runSmokeTest(project: string, runtime: readonly string[]): Promise<void> {
  for (const name of ["smoke", "installed-package"]) {
    const source = path.join(repository, "conformance/programs", name);
    fs.cpSync(source, path.join(project, name), { recursive: true });
  }

  const keys = await TestKeys.make(path.join(project, "smoke"));
  const issuer = await makeCertificate({ subject: "CN=Other authority", nowMs: Date.now() });
  keys.write("untrusted.pem", await keys.identity("CN=Stranger", { issuer }));

  const port = String(await freePorts(PORT_COUNT));
  assert.match(await execute([...runtime, "smoke/main.mjs", port], project), /smoke test passed/);
}

/** Copies the working tree, without the files that git ignores. */
export async function copyCheckout(directory: string): Promise<void> {
  const list = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  for (const name of (await execute(list, repository)).split("\0").slice(0, -1)) {
    const file = path.join(repository, name);
    if (fs.existsSync(file)) fs.cpSync(file, path.join(directory, name));
  }
}
