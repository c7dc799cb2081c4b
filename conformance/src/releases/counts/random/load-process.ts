import { fork, type ChildProcess } from "node:child_process";
import * as path from "node:path";
import type { Outcome } from "../loads/figures.ts";
import type { Load } from "../loads/load.ts";

const CHILD = path.join(import.meta.dirname, "child.ts");
const NODE_FLAGS = ["--conditions=@naru/source", "--max-old-space-size=2048"];
const RUN_MS_MAX = 60_000;

/** Runs loads on one checkout, one at a time, in a child process with bounded time and memory. */
export class LoadProcess implements Disposable {
  readonly #checkout: string;
  readonly #runMsMax: number;
  #child: ChildProcess | undefined;

  constructor(checkout: string, runMsMax: number = RUN_MS_MAX) {
    this.#checkout = checkout;
    this.#runMsMax = runMsMax;
  }

  /** Runs a load. After a crash or a timeout, the next load gets a new process. */
  run(load: Load, seed: number): Promise<Outcome> {
    const child = (this.#child ??= fork(CHILD, [this.#checkout], { execArgv: NODE_FLAGS }));

    return new Promise((resolve) => {
      const finish = (outcome: Outcome): void => {
        clearTimeout(timer);
        child.off("message", finish).off("exit", onExit);
        resolve(outcome);
      };
      const abort = (failure: string): void => {
        this[Symbol.dispose]();
        finish({ failure });
      };
      const onExit = (code: number | null, signal: string | null): void =>
        abort(`The process exited with ${signal ?? code}.`);
      const timer = setTimeout(abort, this.#runMsMax, "The run exceeded its limit of real time.");

      child.on("message", finish).on("exit", onExit);
      child.send({ load, seed });
    });
  }

  [Symbol.dispose](): void {
    this.#child?.kill("SIGKILL");
    this.#child = undefined;
  }
}
