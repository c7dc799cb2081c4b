import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { output } from "@naru/harness/processes";
import type { Check } from "../runner/suite.ts";
import { toRequire } from "./documented-tests.ts";
import {
  DEFAULT_ADDRESS,
  type Project,
  readPage,
  runToEnd,
  start,
  waitForOutput,
} from "./manual-project.ts";
import { jestCommonJs, withLongWaits } from "./test-runner.ts";

/** Runs the programs of the README in a project whose broker is running. */
export async function checkReadmePrograms(
  project: Project,
  check: Check,
  page: string = readPage("README.md"),
): Promise<void> {
  await check("orders.mts prints the output that the README shows", async () => {
    const shown = shownOutput(page);
    const program = start(project, saveProgram(project, page, "orders.mts"));
    await waitForOutput(program, (text) => text.split("\n").length >= shown.split("\n").length);

    // `node --watch` restarts a program with SIGTERM.
    program.signal("SIGTERM");
    const { code, stdout, stderr } = await program.finish();
    assert.deepEqual({ code, stdout, stderr }, { code: 0, stdout: shown, stderr: "" });
  });
  await check("billing.test.mts passes", async () => {
    const command = saveProgram(project, page, "billing.test.mts");
    assert.match(await runToEnd(project, command), /pass 1\b/);
  });
  await check("the same test passes in Jest without a configuration file", async () => {
    const program = programOf(page, "node billing.test.mts").replace(/^.*"node:test";\n/m, "");
    fs.writeFileSync(path.join(project.cwd, "billing.test.js"), toRequire(program));
    await output(process.execPath, jestCommonJs.args("billing.test.js"), project);
  });
}

/** Runs the program of the quick start in a project whose broker is running. */
export async function runQuickStart(project: Project, page: string): Promise<void> {
  const command = saveProgram(project, page, "hello.mts");
  assert.equal(await runToEnd(project, command), shownOutput(page));
}

/** Returns the first output that a page shows. */
function shownOutput(page: string): string {
  return /^```text\n(.*?)^```$/ms.exec(page)![1]!;
}

/** Saves the program that follows the instruction to run a file, and returns that command. */
function saveProgram(project: Project, page: string, file: string): string {
  const command = `node ${file}`;
  const text = programOf(page, command).replaceAll(DEFAULT_ADDRESS, project.bootstrap);
  fs.writeFileSync(path.join(project.cwd, file), text);
  return command;
}

function programOf(page: string, command: string): string {
  const instructionIndex = page.indexOf(`\`${command}\``);
  assert.ok(instructionIndex >= 0, `the page does not contain \`${command}\`.`);

  return withLongWaits(/^```ts\n(.*?)^```$/ms.exec(page.slice(instructionIndex))![1]!);
}
