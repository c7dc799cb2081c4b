import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import * as path from "node:path";
import type { ToolName } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import type { ProcessResult } from "@naru/harness/processes";
import { BothTools } from "../parity/both-tools.ts";
import { expectedCode } from "../parity/expected-code.ts";
import { maskVariableText } from "./normalize-output.ts";

/** The standard input of a command, and how its output is compared. */
export interface CommandOptions {
  readonly input?: string;
  /** Normalizes output that varies between runs. */
  readonly normalize?: (text: string) => string;
  /**
   * Accepts a subset of Kafka's output lines, because Naru has fewer APIs and configuration keys.
   */
  readonly isSubset?: boolean;
  /** Runs only Kafka's tool. If Naru has an equivalent, another suite tests it. */
  readonly isKafkaToolOnly?: boolean;
  /** Runs Kafka's tool in a separate JVM, because it exits the process. */
  readonly endsProcess?: boolean;
}

interface ToolOutput {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs a command against Naru and Apache Kafka, with Kafka's tool and with Naru's if it has one.
 * All outputs must match. `%` in an argument becomes `k` for Kafka's tool and `n` for Naru's, so
 * the two tools modify separate resources.
 */
export class OutputComparison implements Disposable {
  readonly #naru: BothTools;
  readonly #kafka: BothTools;

  constructor(naru: RunningBroker, kafka: RunningBroker) {
    this.#naru = new BothTools(naru);
    this.#kafka = new BothTools(kafka);
  }

  async compare(
    tool: ToolName,
    args: readonly string[],
    options: CommandOptions = {},
  ): Promise<void> {
    const input = options.input ?? "";
    const kafkaArgs = args.map((arg) => arg.replaceAll("%", "k"));
    const [expected, javaResult] = await Promise.all(
      [this.#kafka, this.#naru].map((both) =>
        options.endsProcess === true
          ? both.runKafkaInNewJvm(tool, kafkaArgs)
          : both.runKafka(tool, kafkaArgs, input),
      ),
    );
    const fromKafka = normalizeResult(expected!, options);
    const fromNaru = normalizeResult(javaResult!, options);
    if (options.isSubset === true) assertSubset(fromNaru, fromKafka);
    else assert.deepEqual(fromNaru, fromKafka, `Kafka's ${tool}: Naru (actual), Kafka (expected)`);
    const script = path.join(repository, "bin", `${tool}.sh`);
    if (options.isKafkaToolOnly === true || !existsSync(script)) return;
    const naruArgs = args.map((arg) => arg.replaceAll("%", "n"));
    const [againstKafka, againstNaru] = await Promise.all([
      this.#kafka.runNaru(tool, naruArgs, input),
      this.#naru.runNaru(tool, naruArgs, input),
    ]);
    const code = expectedCode(tool, fromKafka);
    assert.deepEqual(
      normalizeResult(againstKafka, options),
      { ...fromKafka, code },
      `our ${tool} against Kafka`,
    );
    assert.deepEqual(
      normalizeResult(againstNaru, options),
      { ...fromNaru, code },
      `our ${tool} against Naru`,
    );
  }

  [Symbol.dispose](): void {
    this.#naru[Symbol.dispose]();
    this.#kafka[Symbol.dispose]();
  }
}

function normalizeResult(
  { code, stdout, stderr }: ProcessResult,
  { normalize = (text) => text }: CommandOptions,
): ToolOutput {
  // The driver intercepts exits by throwing an exception, which some tools catch and report.
  const printed = stdout.replace(
    "\nError: Executing consumer group command failed due to null\n",
    "",
  );
  return {
    code,
    stdout: normalize(maskVariableText(printed)),
    stderr: maskVariableText(withoutNoise(stderr)),
  };
}

/** Asserts that every output line from Naru also appears in the output from Kafka. */
function assertSubset(fromNaru: ToolOutput, fromKafka: ToolOutput): void {
  assert.deepEqual([fromNaru.code, fromNaru.stderr], [fromKafka.code, fromKafka.stderr]);
  const known = new Set(fromKafka.stdout.split("\n"));
  assert.deepEqual(
    fromNaru.stdout.split("\n").filter((line) => !known.has(line)),
    [],
  );
  assert.ok(fromNaru.stdout.split("\n").length > 5, fromNaru.stdout);
}

/** Matches stack traces, and warnings, which the driver suppresses for Kafka's tools. */
const noise = new RegExp(
  String.raw`^(\t|Caused by:|\[.*\] WARN | at \[Source|` +
    String.raw`(java|org\.apache|joptsimple|com\.fasterxml)[\w.]*(Exception|Error)\b)`,
);
const unorderedListLine = /^(Invalid (state|types) list|Option '\[reset-offsets\]' requires one)/;

/** Removes Java stack traces, the usage text after an error, and the driver's own messages. */
function withoutNoise(stderr: string): string {
  const lines = stderr
    .split("\n")
    .filter((line) => !noise.test(line))
    // Sort these lists, because set iteration order differs between processes.
    .map((line) =>
      unorderedListLine.test(line)
        ? line
            .split(/[^\w-]+/)
            .toSorted()
            .join(" ")
        : line,
    );
  const exitLineIndex = lines.indexOf("Tools$Exited");
  if (exitLineIndex >= 0) lines.splice(exitLineIndex - 1, 2);
  const usage = lines.findIndex((line) => /^Option( \(\* = required\))? +Description/.test(line));
  return (usage < 0 ? lines : lines.slice(0, usage)).join("\n").trim();
}
