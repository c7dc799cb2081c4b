import assert from "node:assert/strict";
import * as path from "node:path";
import { KafkaTools, type ToolName } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { type ProcessResult, run } from "@naru/harness/processes";
import { expectedCode } from "./expected-code.ts";

const LIMIT_MS = 30_000;

/** The standard input of a command, and how its result is compared. */
export interface CommandCase {
  readonly input?: string;
  /** The expected exit code. If omitted, it follows from the result of Kafka's tool. */
  readonly code?: number;
  /** Whether Kafka's tool only logs a failure and exits with 0. The driver suppresses its log. */
  readonly logsFailure?: boolean;
  /** Normalizes output that varies between runs. */
  readonly normalize?: (stdout: string) => string;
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

  runNaru(tool: ToolName, args: readonly string[], input = ""): Promise<ProcessResult> {
    const script = path.join(repository, "bin", `${tool}.sh`);
    return run(script, this.#withBootstrapServer(tool, args), { limitMs: LIMIT_MS, input });
  }

  runKafka(tool: ToolName, args: readonly string[], input = ""): Promise<ProcessResult> {
    return this.#tools.run(tool, this.#withBootstrapServer(tool, args), input);
  }

  /** Like `runKafka`, but in a separate JVM, for a tool that exits the process. */
  runKafkaInNewJvm(tool: ToolName, args: readonly string[]): Promise<ProcessResult> {
    return this.#tools.runInNewJvm(tool, this.#withBootstrapServer(tool, args));
  }

  /** Adds --bootstrap-server, which kafka-cluster expects after the subcommand. */
  #withBootstrapServer(tool: ToolName, args: readonly string[]): readonly string[] {
    return tool === "kafka-cluster" ? [...args, ...this.#server] : [...this.#server, ...args];
  }

  /** Asserts that both tools have the same standard output, and Naru's the expected exit code. */
  async assertSameOutput(
    tool: ToolName,
    args: readonly string[],
    { input, code, logsFailure = false, normalize = (stdout) => stdout }: CommandCase = {},
  ): Promise<void> {
    const [expected, actual] = await Promise.all([
      this.runKafka(tool, args, input),
      this.runNaru(tool, args, input),
    ]);
    assert.deepEqual(
      { code: actual.code, stdout: normalize(actual.stdout) },
      { code: logsFailure ? 1 : expectedCode(tool, expected), stdout: normalize(expected.stdout) },
      actual.stderr,
    );
    if (code !== undefined) assert.equal(actual.code, code, actual.stderr);
  }

  [Symbol.dispose](): void {
    this.#tools[Symbol.dispose]();
  }
}
