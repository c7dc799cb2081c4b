import { lastLines, RunningProcess } from "@naru/harness/processes";
import { PermanentError } from "@naru/harness/waiting";
import { type Operation, operations } from "./failover-load.ts";

interface Completion {
  readonly operation: string;
  readonly sentAtMs: number;
  readonly completedAtMs: number;
}

/** A process that runs run.ts or Failover.java, and the writes and reads that it has reported. */
export class ClientProcess implements Disposable {
  readonly name: string;
  /** A listener has no producer. */
  readonly operations: readonly Operation[];
  readonly #completions: Completion[] = [];
  readonly #process: RunningProcess;

  constructor(name: string, [command, ...args]: readonly [string, ...string[]]) {
    this.name = name;
    this.operations = operations.filter((each) => each !== "write" || name !== "listener");
    this.#process = new RunningProcess(command, args, { onLine: (line) => this.#onLine(line) });
  }

  /** Returns when the operation first completed for a record that was sent after `sinceMs`. */
  firstCompletionMs(operation: Operation, sinceMs: number): number | undefined {
    if (!this.#process.isRunning)
      throw new PermanentError(`${this.name} exited.\n${lastLines(this.#process.output)}`);

    const isMatch = (each: Completion): boolean =>
      each.operation === operation && each.sentAtMs > sinceMs;
    return this.#completions.find(isMatch)?.completedAtMs;
  }

  [Symbol.dispose](): void {
    this.#process.signal("SIGKILL");
  }

  #onLine(line: string): void {
    const [, operation, sentAt] = /^([a-z ]+):(\d+)$/.exec(line) ?? [];
    if (operation !== undefined)
      this.#completions.push({ operation, sentAtMs: Number(sentAt), completedAtMs: Date.now() });
  }
}
