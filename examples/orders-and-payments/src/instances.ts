import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import * as path from "node:path";
import * as timers from "node:timers/promises";
import type { ShippingOptions } from "./shipping.ts";

const main = path.join(import.meta.dirname, "main.ts");
const LIFETIME_MS_MAX = 2_000;

/** Runs instances of the shipping service, each in a separate process. */
export class Instances implements AsyncDisposable {
  readonly #options: ShippingOptions;
  readonly #running: ChildProcess[];

  constructor(count: number, options: ShippingOptions) {
    this.#options = options;
    this.#running = Array.from({ length: count }, () => this.#start());
  }

  /** Kills instances one at a time at random intervals, and replaces each one. */
  async killSome(kills: number): Promise<void> {
    for (let kill = 1; kill <= kills; kill += 1) {
      await timers.setTimeout(Math.random() * LIFETIME_MS_MAX);
      await end(this.#running.shift()!, "SIGKILL");
      console.log(`killed an instance, ${kill} of ${kills}`);
      this.#running.push(this.#start());
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#running.map((each) => end(each, "SIGTERM")));
  }

  #start(): ChildProcess {
    const { bootstrapServers, sessionTimeoutMs } = this.#options;
    const args = ["ship", "--bootstrap-server", bootstrapServers];
    const limit = ["--session-timeout-ms", String(sessionTimeoutMs)];
    return spawn(process.execPath, ["--conditions=@naru/source", main, ...args, ...limit], {
      stdio: ["ignore", "ignore", "inherit"],
    });
  }
}

async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, "exit");
  child.kill(signal);
  await ended;
}
