import * as path from "node:path";
import type { KafkaTools } from "@naru/harness/apache-kafka/tools";

/** The partitions that a transactional session writes to. */
export type DumpedPartition = "__transaction_state-0" | "__consumer_offsets-0" | "paid-0";

const decoders: Readonly<Record<DumpedPartition, readonly string[]>> = {
  "__transaction_state-0": ["--transaction-log-decoder"],
  "__consumer_offsets-0": ["--offsets-decoder"],
  "paid-0": ["--print-data-log"],
};

/** Captures the sizes, key and payload of a record line, but not its offset and timestamp. */
const RECORD = /(keySize: \S+ valueSize: \S+) .*headerKeys: \[\] ?(.*)$/;

/** Dumps logs as comparable text, with producer ids numbered in order of first appearance. */
export class DumpedLogs {
  readonly #tools: KafkaTools;
  readonly #dataDir: string;
  readonly #producers = new Map<string, string>();

  constructor(tools: KafkaTools, dataDir: string) {
    this.#tools = tools;
    this.#dataDir = dataDir;
  }

  /**
   * Returns the batches and records of the first segment from kafka-dump-log, without timestamps.
   */
  async lines(partition: DumpedPartition): Promise<string[]> {
    const log = path.join(this.#dataDir, partition, "00000000000000000000.log");
    const args = [...decoders[partition], "--files", log];
    const dumped = await this.#tools.output("kafka-dump-log", args);
    const lines = dumped.split("\n").filter((line) => /^(baseOffset|\|)/.test(line));
    return [partition, ...lines.map((line) => this.#summarize(line))];
  }

  #summarize(line: string): string {
    const record = RECORD.exec(line);
    if (record !== null) return `    ${record[1]} ${this.#withoutIds(record[2]!)}`;
    const batch = new Map(
      [...line.matchAll(/(\w+): (\S+)/g)].map(([, key, value]) => [key, value!]),
    );
    const field = (key: string): string => batch.get(key) ?? `no ${key}`;
    return [
      `  offset ${field("baseOffset")} to ${field("lastOffset")}`,
      ...(field("isTransactional") === "true" ? ["transactional"] : []),
      ...(field("isControl") === "true" ? ["control"] : []),
      `by ${this.#producerOf(field("producerId"))} epoch ${field("producerEpoch")}`,
      `sequence ${field("baseSequence")} to ${field("lastSequence")}`,
      `leader epoch ${field("partitionLeaderEpoch")} ${field("compresscodec")}`,
      ...(field("isvalid") === "true" ? [] : ["not valid"]),
    ].join(" ");
  }

  #withoutIds(text: string): string {
    return text
      .replace(/"((?:previous|next)?[pP]roducerId)":(\d+)/g, (_, name: string, id: string) => {
        return `"${name}":${this.#producerOf(id)}`;
      })
      .replace(/"(\w*Timestamp(?:Ms)?)":\d+/g, '"$1":time');
  }

  #producerOf(id: string): string {
    if (id === "-1") return "nobody";
    const name = this.#producers.get(id) ?? `producer ${this.#producers.size + 1}`;
    this.#producers.set(id, name);
    return name;
  }
}
