import { RunningProcess } from "@naru/harness/processes";
import type { Client } from "./clients.ts";
import type { GroupLedger } from "./ledger.ts";
import type { MemberEvent, MemberOptions } from "./member-program.ts";

/** Members that join and leave together. They share one process, except with kcat. */
export class MemberProcesses {
  readonly client: Client;
  readonly members: readonly string[];
  readonly #processes: readonly RunningProcess[];
  readonly #errorMessages: string[] = [];

  constructor(client: Client, options: MemberOptions, ledger: GroupLedger) {
    this.client = client;
    this.members = Array.from(
      { length: options.members },
      (_, index) => `${options.name}-${index}`,
    );
    const onEvent = (event: MemberEvent): void => {
      if (event.event === "refused") this.#errorMessages.push(event.message);
      ledger.record(event);
    };
    const [command = "", ...args] = client.program(options);
    if (client.isKcat !== true) {
      const onLine = (line: string): void => parseJsonLine(line, onEvent);
      this.#processes = [new RunningProcess(command, args, { onLine })];
      return;
    }
    this.#processes = this.members.map((member) => {
      const onLine = (line: string): void => parseKcatLine(line, member, onEvent);
      return new RunningProcess(command, args, { onLine });
    });
  }

  /** Recent errors and standard error output, for failure messages. */
  get recentErrors(): string {
    const stderrTails = this.#processes.map(({ stderr }) => stderr.slice(-500)).join("");
    return `${this.members[0]}...: ${[...new Set(this.#errorMessages.slice(-20))].join("; ")} ${stderrTails}`;
  }

  /** Makes the members leave the group, and waits for their processes to exit. */
  async leave(): Promise<void> {
    for (const one of this.#processes) {
      if (this.client.isKcat === true) one.signal("SIGTERM");
      else one.endInput();
    }
    await this.#untilExited();
  }

  async kill(): Promise<void> {
    for (const one of this.#processes) one.signal("SIGKILL");
    await this.#untilExited();
  }

  pause(): void {
    for (const one of this.#processes) one.signal("SIGSTOP");
  }

  resume(): void {
    for (const one of this.#processes) one.signal("SIGCONT");
  }

  async #untilExited(): Promise<void> {
    await Promise.all(this.#processes.map(({ exited }) => exited));
  }
}

function parseJsonLine(line: string, onEvent: (event: MemberEvent) => void): void {
  // Other lines come from the language runtime, and remain in the process output.
  if (line.startsWith("{")) onEvent(JSON.parse(line) as MemberEvent);
}

/** Parses a line of kcat's output, which is a `partition-offset` pair or a rebalance message. */
function parseKcatLine(line: string, member: string, onEvent: (event: MemberEvent) => void): void {
  const at = performance.timeOrigin + performance.now();
  const record = /^(\d+)-(\d+)$/.exec(line);
  if (record !== null) {
    onEvent({
      at,
      member,
      event: "records",
      partition: Number(record[1]),
      offsets: [Number(record[2])],
    });
    return;
  }
  const change = / rebalanced \(.*?\): (assigned|revoked)/.exec(line);
  if (change === null) return;
  const partitions = [...line.matchAll(/\[(\d+)\]/g)].map(([, index]) => Number(index));
  onEvent({ at, member, event: change[1] as "assigned" | "revoked", partitions });
}
