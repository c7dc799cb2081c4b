import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { startNaru } from "@naru/harness/brokers/naru";
import type { RunningBroker, StartOptions } from "@naru/harness/brokers/target";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";

const KEYS = 200;
const RECORDS = 8_000;
const VALUE = "x".repeat(450);
const CLEANING_LIMIT_MS = 30_000;
const settings = { "log.cleaner.backoff.ms": "500", "log.initial.task.delay.ms": "500" };
const configs = {
  "cleanup.policy": "compact",
  "segment.bytes": "1048576",
  "min.cleanable.dirty.ratio": "0.01",
  "delete.retention.ms": "500",
};

/**
 * Lets Naru and Apache Kafka compact one topic alternately, and compares it with an in-memory map.
 */
export const compaction: Suite = {
  name: "compaction",
  about: "a compacted topic keeps its latest values, whichever of the two brokers cleans it",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 240_000,
  async run({ check, directory, isLong }) {
    using tools = new KafkaTools();
    const dataDir = path.join(directory, "data");
    const balances = new Balances(tools, dataDir);
    const rounds = [startNaru, startKafka, startNaru, ...(isLong ? [startKafka] : [])];
    for (const [number, start] of rounds.entries()) {
      const brokerName = start === startNaru ? "Naru" : "Apache Kafka";
      await check(
        `${brokerName} appends ${RECORDS} records and compacts them correctly (${number})`,
        async () => {
          await balances.runRound(start, { isFirst: number === 0 });
        },
      );
    }
    await check("kafka-dump-log reads every segment", async () => {
      const logs = fs.readdirSync(balances.directory).filter((name) => name.endsWith(".log"));
      const files = logs.map((name) => path.join(balances.directory, name)).join(",");
      const output = await tools.output("kafka-dump-log", ["--deep-iteration", "--files", files]);
      assert.match(output, /isvalid: true/);
      assert.doesNotMatch(output, /isvalid: false|invalid bytes/);
    });
  },
};

class Balances {
  readonly directory: string;
  readonly #dataDir: string;
  readonly #tools: KafkaTools;
  readonly #expected = new Map<string, string>();
  #sent = 0;

  constructor(tools: KafkaTools, dataDir: string) {
    this.#tools = tools;
    this.#dataDir = dataDir;
    this.directory = path.join(dataDir, "balances-0");
  }

  /**
   * Starts a broker on the directory, writes records, waits for compaction, verifies, and stops.
   */
  async runRound(
    start: (options: StartOptions) => Promise<RunningBroker>,
    { isFirst }: { isFirst: boolean },
  ): Promise<void> {
    await using broker = await start({ directory: this.#dataDir, settings });
    const serverArgs = ["--bootstrap-server", broker.bootstrap];
    if (isFirst) {
      const args = Object.entries(configs).flatMap(([key, value]) => [
        "--config",
        `${key}=${value}`,
      ]);
      await this.#tools.output("kafka-topics", [
        ...serverArgs,
        "--create",
        "--topic",
        "balances",
        ...args,
      ]);
    } else await this.#check(serverArgs);
    const from = this.#sent;
    const reader = ["--reader-property", "parse.key=true", "--reader-property", "null.marker=NULL"];
    const args = [...serverArgs, "--topic", "balances", ...reader];
    await this.#tools.output("kafka-console-producer", args, this.#lines());
    await until("the cleaner", CLEANING_LIMIT_MS, () =>
      this.#cleanedOffset() > from + RECORDS / 2 ? true : undefined,
    );
    await this.#check(serverArgs);
    await broker.stop();
  }

  #lines(): string {
    const lines: string[] = [];
    for (let count = 0; count < RECORDS; count += 1, this.#sent += 1) {
      const key = `key-${(this.#sent * 7919) % KEYS}`;
      const isTombstone = this.#sent % 11 === 0;
      const value = `${this.#sent} ${VALUE}`;
      if (isTombstone) this.#expected.delete(key);
      else this.#expected.set(key, value);
      lines.push(`${key}\t${isTombstone ? "NULL" : value}\n`);
    }
    return lines.join("");
  }

  #cleanedOffset(): number {
    const file = path.join(this.#dataDir, "cleaner-offset-checkpoint");
    if (!fs.existsSync(file)) return 0;
    return Number(/^balances 0 (\d+)$/m.exec(fs.readFileSync(file, "utf8"))?.[1] ?? 0);
  }

  async #check(serverArgs: readonly string[]): Promise<void> {
    // Assign the partition directly, so that no group is needed.
    const partitionArgs = ["--topic", "balances", "--partition", "0", "--offset", "earliest"];
    const args = [...serverArgs, ...partitionArgs, "--timeout-ms", "4000"];
    const print = ["--formatter-property", "print.key=true"];
    const { stdout } = await this.#tools.run("kafka-console-consumer", [...args, ...print]);
    const seen = new Map<string, string>();
    for (const line of stdout.split("\n").filter((each) => each.includes("\t"))) {
      const [key, value] = line.split("\t") as [string, string];
      if (value === "null") seen.delete(key);
      else seen.set(key, value);
    }
    assert.equal(seen.size, this.#expected.size);
    for (const [key, value] of this.#expected) assert.equal(seen.get(key), value, key);
  }
}
