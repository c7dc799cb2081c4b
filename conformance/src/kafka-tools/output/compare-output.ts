import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import * as path from "node:path";
import type { ToolName } from "@naru/harness/apache-kafka/tools";
import { repository } from "@naru/harness/brokers/naru";
import type { RunningBroker } from "@naru/harness/brokers/target";
import type { Finished } from "@naru/harness/processes";
import { BothTools } from "../parity/both-tools.ts";
import { plainly } from "./normalize-output.ts";

/** The standard input of a command, and how its output is compared. */
export interface Asking {
  readonly input?: string;
  /** Normalizes output that varies between runs. */
  readonly plain?: (text: string) => string;
  /**
   * Accepts a subset of Kafka's output lines, because Naru has fewer APIs and configuration keys.
   */
  readonly isPart?: boolean;
  /** Runs only Kafka's tool. If Naru has an equivalent, another suite tests it. */
  readonly isTheirsAlone?: boolean;
  /** Runs Kafka's tool in a separate JVM, because it exits the process. */
  readonly endsProcess?: boolean;
}

interface Told {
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

  async ask(tool: ToolName, words: readonly string[], asking: Asking = {}): Promise<void> {
    const input = asking.input ?? "";
    const theirWords = words.map((word) => word.replaceAll("%", "k"));
    const [expected, theirs] = await Promise.all(
      [this.#kafka, this.#naru].map((both) =>
        asking.endsProcess === true
          ? both.theirsAlone(tool, theirWords)
          : both.theirs(tool, theirWords, input),
      ),
    );
    const told = toldOf(expected!, asking);
    const heard = toldOf(theirs!, asking);
    if (asking.isPart === true) assertPart(heard, told);
    else assert.deepEqual(heard, told, `Kafka's ${tool}: Naru (actual), Kafka (expected)`);
    const script = path.join(repository, "bin", `${tool}.sh`);
    if (asking.isTheirsAlone === true || !existsSync(script)) return;
    const ourWords = words.map((word) => word.replaceAll("%", "n"));
    const [againstKafka, againstNaru] = await Promise.all([
      this.#kafka.ours(tool, ourWords, input),
      this.#naru.ours(tool, ourWords, input),
    ]);
    assert.deepEqual(toldOf(againstKafka, asking), told, `our ${tool} against Kafka`);
    assert.deepEqual(toldOf(againstNaru, asking), heard, `our ${tool} against Naru`);
  }

  [Symbol.dispose](): void {
    this.#naru[Symbol.dispose]();
    this.#kafka[Symbol.dispose]();
  }
}

function toldOf({ code, stdout, stderr }: Finished, { plain = (text) => text }: Asking): Told {
  // The driver intercepts exits by throwing an exception, which some tools catch and report.
  const said = stdout.replace("\nError: Executing consumer group command failed due to null\n", "");
  return { code, stdout: plain(plainly(said)), stderr: plainly(withoutNoise(stderr)) };
}

/** Asserts that every output line from Naru also appears in the output from Kafka. */
function assertPart(heard: Told, told: Told): void {
  assert.deepEqual([heard.code, heard.stderr], [told.code, told.stderr]);
  const known = new Set(told.stdout.split("\n"));
  assert.deepEqual(
    heard.stdout.split("\n").filter((line) => !known.has(line)),
    [],
  );
  assert.ok(heard.stdout.split("\n").length > 5, heard.stdout);
}

/** Matches stack traces, and warnings, which the driver suppresses for Kafka's tools. */
const noise = new RegExp(
  String.raw`^(\t|Caused by:|\[.*\] WARN | at \[Source|` +
    String.raw`(java|org\.apache|joptsimple|com\.fasterxml)[\w.]*(Exception|Error)\b)`,
);
const lists = /^(Invalid (state|types) list|Option '\[reset-offsets\]' requires one)/;

/** Removes Java stack traces, the usage text after an error, and the driver's own messages. */
function withoutNoise(stderr: string): string {
  const lines = stderr
    .split("\n")
    .filter((line) => !noise.test(line))
    // Sort these lists, because set iteration order differs between processes.
    .map((line) =>
      lists.test(line)
        ? line
            .split(/[^\w-]+/)
            .toSorted()
            .join(" ")
        : line,
    );
  const exited = lines.indexOf("Tools$Exited");
  if (exited >= 0) lines.splice(exited - 1, 2);
  const usage = lines.findIndex((line) => /^Option( \(\* = required\))? +Description/.test(line));
  return (usage < 0 ? lines : lines.slice(0, usage)).join("\n").trim();
}
