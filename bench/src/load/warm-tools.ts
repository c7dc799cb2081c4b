import * as path from "node:path";
import { lastLines, RunningProcess } from "@naru/harness/processes";
import { within } from "@naru/harness/waiting";
import { toolArgs } from "../brokers/apache-kafka.ts";

const LIMIT_MS = 120_000;

/** A long-lived JVM that runs one command for each line of input. It needs a JDK. */
export class WarmTools {
  readonly #java: RunningProcess;
  #lineIndex = 0;

  constructor(source = "WarmTools.java") {
    this.#java = new RunningProcess("java", toolArgs(path.join(import.meta.dirname, source), []));
  }

  get pid(): number {
    return this.#java.pid;
  }

  /** Runs a tool and returns its output. Arguments must not contain spaces. */
  readonly run = async (className: string, args: readonly string[]): Promise<string> => {
    this.#java.write(`${[className, ...args].join(" ")}\n`);
    const lines: string[] = [];
    while (lines.at(-1) !== "done") {
      const description = `${className}, after '${lastLines(lines.join("\n"), 3)}'`;
      lines.push(await within(description, LIMIT_MS, this.#java.line(this.#lineIndex++)));
    }
    return lines.slice(0, -1).join("\n");
  };

  async close(): Promise<void> {
    this.#java.signal("SIGKILL");
    await this.#java.exited;
  }
}
