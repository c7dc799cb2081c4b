import * as path from "node:path";
import { newDirectory } from "../temp-directories.ts";
import { freePort } from "../ports.ts";
import { startBrokerProcess } from "./broker-process.ts";
import { RunningProcess } from "../processes.ts";
import { type Settings, setFlags } from "./settings.ts";
import type { RunningBroker, StartOptions, Target } from "./target.ts";

/** The root of the checkout. */
export const repository = path.join(import.meta.dirname, "..", "..", "..");

/** Path of the `naru` command in the checkout. */
export const naruCommand = path.join(repository, "bin", "naru");

/** Runs `naru start` as a child process and waits until it responds to requests. */
export async function startNaru(options: StartOptions = {}): Promise<RunningBroker> {
  const directory = options.directory ?? newDirectory("naru");
  const port = options.port ?? (await freePort());
  const args = startArgs(directory, port, options.settings);
  return startBrokerProcess({ command: naruCommand, args, port, directory });
}

/** Starts Naru as a child process with in-memory storage. */
export async function startNaruInMemory(): Promise<RunningBroker> {
  const port = await freePort();
  const args = ["start", "--memory", "--port", String(port)];
  return startBrokerProcess({ command: naruCommand, args, port, directory: "" });
}

/** Runs `naru start` without waiting for it to become ready. */
export async function spawnNaru(options: { directory: string }): Promise<RunningProcess> {
  return new RunningProcess(naruCommand, startArgs(options.directory, await freePort()));
}

function startArgs(directory: string, port: number, settings: Settings = {}): string[] {
  const args = ["start", "--data-dir", directory, "--port", String(port), "--log-level", "info"];
  return [...args, ...setFlags(settings)];
}

export const naruTarget: Target = { name: "naru", start: startNaru };
