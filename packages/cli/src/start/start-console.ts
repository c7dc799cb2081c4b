import { on } from "node:events";
import { Worker } from "node:worker_threads";
import type { KafkaOptions } from "@naru/client";
import { jobUrl } from "@naru/runtime";
import { locateModule } from "@naru/runtime/node";
import type { Services } from "../services.ts";
import type { StartOptions } from "./start-options.ts";
import type { StartOutput } from "./start-output.ts";

const DEFAULT_PORT = 8092;

/** The console's client options. They are sent to a worker thread, so they must be cloneable. */
export interface ConsoleClients {
  /** Options for the monitor. Without `users`, all requests use them too. */
  readonly client: KafkaOptions;
  /** Enables login. Each user connects with these options and their SCRAM-SHA-512 credentials. */
  readonly users?: KafkaOptions | undefined;
  /** Client options for the registry of --schema-registry. */
  readonly schemaRegistry?: { readonly url: string } | undefined;
}

export interface ConsoleThreadData extends ConsoleClients {
  readonly port: number;
  readonly isInMemory: boolean;
}

export interface ConsoleLine {
  readonly to: "out" | "err";
  readonly text: string;
}

export function wantsConsole(options: StartOptions): boolean {
  return options.console || options.consolePort !== undefined;
}

/** Prints a hint about --console in the startup banner, unless the console is enabled. */
export function printConsoleHint(options: StartOptions, io: StartOutput): void {
  if (!wantsConsole(options))
    io.out("Add --console to browse topics, records and lag in a web console.");
}

/**
 * With --console, runs the console in a worker thread until a stop signal arrives. The console is
 * an ordinary client, so the brokers keep running if it fails.
 */
export async function startConsole(
  options: StartOptions,
  findClients: () => Promise<ConsoleClients>,
  { stop }: Services,
  io: StartOutput,
): Promise<Worker | undefined> {
  if (!wantsConsole(options)) return undefined;
  const clients = await findClients();
  if (stop.aborted) return undefined;

  const workerData: ConsoleThreadData = {
    ...clients,
    port: options.consolePort ?? DEFAULT_PORT,
    isInMemory: options.memory,
  };
  const entry = locateModule(jobUrl("./console-thread.job.ts", import.meta.url))!;
  const thread = new Worker(new URL(entry), { workerData, stderr: true });

  thread.stderr.setEncoding("utf8").on("data", (text: string) => io.status(text.trimEnd()));
  thread.on("message", ({ to, text }: ConsoleLine) => {
    if (!stop.aborted) io[to](text);
  });
  thread.on("error", (error: NodeJS.ErrnoException) => {
    const hint = error.code === "EADDRINUSE" ? " Choose another port with --console-port." : "";
    io.err(`The console failed, but the broker is still running: ${error.message}${hint}`);
  });
  stop.addEventListener("abort", () => thread.postMessage("stop", []));

  return thread;
}

/** Waits until the console has printed its address, has failed, or is stopped. */
export async function untilConsoleStarted(
  thread: Worker | undefined,
  { stop }: Services,
): Promise<void> {
  if (thread === undefined) return;

  try {
    for await (const [line] of on(thread, "message", { signal: stop })) {
      if ((line as ConsoleLine).to === "out") return;
    }
  } catch {
    // `startConsole` reports a failure.
  }
}
