import type { KafkaTools } from "@naru/harness/apache-kafka/tools";

/** The documented type and default of a Kafka configuration key. */
export interface KafkaConfig {
  readonly type: string;
  /** Null if the key has no default. */
  readonly default: string | null;
}

const ENTRY = /<h4><a id="([^"]+)">.*?Type:<\/th><td>(.*?)<\/td>.*?Default:<\/th><td>(.*?)<\/td>/gs;

/**
 * Returns a Java client's configuration keys, parsed from the HTML that its config class prints.
 */
export async function kafkaConfigs(
  tools: KafkaTools,
  className: string,
): Promise<ReadonlyMap<string, KafkaConfig>> {
  const { stdout } = await tools.runClass(className, []);
  return new Map(
    [...stdout.matchAll(ENTRY)].map(([, key = "", type = "", text = ""]) => [
      key,
      { type, default: defaultOf(text) },
    ]),
  );
}

/** Parses a documented default. Drops a suffix like ` (9 minutes)`, and reads `""` as empty. */
function defaultOf(text: string): string | null {
  if (text === "" || text === "null") return null;
  return text === "&quot;&quot;" || text === '""' ? "" : text.replace(/ \(.*\)$/, "");
}
