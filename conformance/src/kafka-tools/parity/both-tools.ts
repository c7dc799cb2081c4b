import assert from "node:assert/strict";
import * as path from "node:path";
import { KafkaTools, type ToolName } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { type Finished, run } from "@naru/harness/processes";

const LIMIT_MS = 30_000;

/** The standard input of a command, and how its result is compared. */
export interface Question {
  readonly input?: string;
  /** The expected exit code. If omitted, the two exit codes only have to be equal. */
  readonly code?: number;
  /** Normalizes output that varies between runs. */
  readonly plain?: (stdout: string) => string;
}

/** Runs a Kafka tool and Naru's script of the same name against one broker. */
export class BothTools implements Disposable {
  readonly broker: RunningBroker;
  readonly #tools = new KafkaTools();
  readonly #server: readonly string[];

  constructor(broker: RunningBroker) {
    this.broker = broker;
    this.#server = ["--bootstrap-server", broker.bootstrap];
  }

  ours(tool: ToolName, words: readonly string[], input = ""): Promise<Finished> {
    const script = path.join(repository, "bin", `${tool}.sh`);
    return run(script, this.#addressed(tool, words), { limitMs: LIMIT_MS, input });
  }

  theirs(tool: ToolName, words: readonly string[], input = ""): Promise<Finished> {
    return this.#tools.run(tool, this.#addressed(tool, words), input);
  }

  /** Like `theirs`, but in a separate JVM, for a tool that exits the process. */
  theirsAlone(tool: ToolName, words: readonly string[]): Promise<Finished> {
    return this.#tools.runAlone(tool, this.#addressed(tool, words));
  }

  /** Adds --bootstrap-server, which kafka-cluster expects after the subcommand. */
  #addressed(tool: ToolName, words: readonly string[]): readonly string[] {
    return tool === "kafka-cluster" ? [...words, ...this.#server] : [...this.#server, ...words];
  }

  /** Asserts that both tools have the same exit code and standard output. */
  async same(
    tool: ToolName,
    words: readonly string[],
    { input, code, plain = (stdout) => stdout }: Question = {},
  ): Promise<void> {
    const [theirs, ours] = await Promise.all([
      this.theirs(tool, words, input),
      this.ours(tool, words, input),
    ]);
    assert.deepEqual(
      { code: ours.code, stdout: plain(ours.stdout) },
      { code: theirs.code, stdout: plain(theirs.stdout) },
      ours.stderr,
    );
    if (code !== undefined) assert.equal(ours.code, code, ours.stderr);
  }

  [Symbol.dispose](): void {
    this.#tools[Symbol.dispose]();
  }
}
