import * as fs from "node:fs";
import * as path from "node:path";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

const LIMIT_MS = 10_000;

/** Measures the event-loop delay of a Node process that was started with `env`. */
export class LoopDelay {
  readonly #file = path.join(newDirectory("bench-loop"), "longest");
  readonly env = {
    LOOP_DELAY_FILE: this.#file,
    NODE_OPTIONS: `--import=${import.meta.resolve("./loop-delay.mjs")}`,
  };

  /** Starts measuring. The returned function stops, and returns the longest iteration in ms. */
  watch(pid: number): () => Promise<number> {
    fs.rmSync(this.#file, { force: true });
    process.kill(pid, "SIGUSR2");
    return () => {
      process.kill(pid, "SIGUSR2");
      return until("the delay of an event loop", LIMIT_MS, () =>
        fs.existsSync(this.#file) ? Number(fs.readFileSync(this.#file, "utf8")) : undefined,
      );
    };
  }
}
