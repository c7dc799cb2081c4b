import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { output, RunningProcess } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import { install, packedTarball } from "./project.ts";

export const LIMIT_MS = 120_000;
/** The address in the manual's programs. A suite replaces it with the project's `bootstrap`. */
export const DEFAULT_ADDRESS = "localhost:9092";

/** A project that has installed `naru`, and the address of its broker. */
export interface Project {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly limitMs: number;
  readonly bootstrap: string;
}

export function readPage(file: string): string {
  return fs.readFileSync(path.join(repository, file), "utf8");
}

/** Creates a project that has installed the packed `naru`. */
export async function createProject(
  name: string,
  otherPackages: readonly string[] = [],
): Promise<Project> {
  return projectIn(await install(name, [await packedTarball("naru"), ...otherPackages]));
}

/** The commands find the broker through `NARU_COMMAND_CONFIG`, so they run without extra flags. */
export async function projectIn(cwd: string): Promise<Project> {
  const bootstrap = `localhost:${await freePort()}`;
  const config = path.join(cwd, "client.properties");
  fs.writeFileSync(config, `bootstrap.servers=${bootstrap}\n`);

  const commandDirectories = [path.join(cwd, "node_modules/.bin"), path.dirname(process.execPath)];
  const env = {
    PATH: [...commandDirectories, process.env["PATH"]].join(path.delimiter),
    NARU_COMMAND_CONFIG: config,
    XDG_STATE_HOME: path.join(cwd, "state"),
  };
  return { cwd, env, limitMs: LIMIT_MS, bootstrap };
}

/** Runs a `naru dev` command on the project's port, and stops the broker on disposal. */
export async function startBroker(
  project: Project,
  command = "naru dev",
): Promise<AsyncDisposable> {
  const port = project.bootstrap.split(":")[1];
  const broker = start(
    project,
    `${command} --port=${port} --console-port=0 --schema-registry-port=0`,
  );
  await waitForOutput(broker, (text) => text.includes(project.bootstrap));
  return { [Symbol.asyncDispose]: async () => void (await interrupt(broker)) };
}

export function runToEnd(project: Project, command: string): Promise<string> {
  return output("sh", ["-c", command], project);
}

export function start({ cwd, env }: Project, command: string): RunningProcess {
  return new RunningProcess("sh", ["-c", `exec ${command}`], { cwd, env });
}

/** Interrupts the process if the output does not appear, so that it cannot affect later checks. */
export async function waitForOutput(
  running: RunningProcess,
  isComplete: (stdout: string) => boolean,
): Promise<void> {
  try {
    await until("the expected output", LIMIT_MS / 2, () => {
      if (isComplete(running.stdout)) return true;
      if (!running.isRunning) throw new PermanentError("the process exited.");
      return undefined;
    });
  } catch (cause) {
    await interrupt(running);
    throw new Error(`The expected output is missing from:\n${running.output}`, { cause });
  }
}

export async function interrupt(
  running: RunningProcess,
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  running.signal("SIGINT");
  const { code, stdout, stderr } = await running.finish();
  return { code, stdout, stderr };
}
