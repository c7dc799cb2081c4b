import { setTimeout as sleep } from "node:timers/promises";
import { lastLines, RunningProcess } from "@naru/harness/processes";
import { memoryOf } from "../../measure/process-usage.ts";
import type { Ledger } from "./ledger.ts";

const LIMIT_MS = 240_000;
const POLL_MS = 100;

/** A consumer process that writes to a ledger. Disposal kills it with SIGKILL. */
export class ConsumerProcess implements AsyncDisposable {
  readonly ledger: Ledger;
  readonly #process: RunningProcess;

  constructor([command, ...args]: readonly [string, ...string[]], ledger: Ledger) {
    this.ledger = ledger;
    this.#process = new RunningProcess(command, args, {
      limitMs: LIMIT_MS,
      onLine: (line) => ledger.add(line, performance.now()),
    });
  }

  get peakMb(): number {
    return memoryOf(this.#process.pid).peakMb;
  }

  /** Waits for the first handler call, and returns its time. */
  async firstCallMs(): Promise<number> {
    await this.until(() => this.ledger.startedAtMs.size > 0);
    return this.ledger.startedAtMs.values().next().value!;
  }

  /** Polls a condition. Throws if the process exits or breaks the order of a key. */
  async until(isMet: (nowMs: number) => boolean): Promise<void> {
    do {
      await sleep(POLL_MS);
      if (this.ledger.violation !== undefined) throw new Error(this.ledger.violation);
      if (!this.#process.isRunning)
        throw new Error(`The consumer exited or timed out.\n${lastLines(this.#process.output)}`);
    } while (!isMet(performance.now()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#process.signal("SIGKILL");
    await this.#process.exited;
  }
}
