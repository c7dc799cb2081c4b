import type { KafkaTools } from "@naru/harness/apache-kafka/tools";

/** What Kafka's own reference says of a key. */
export interface KafkaConfig {
  readonly type: string;
  /** null when there is none. */
  readonly default: string | null;
}

const ENTRY = /<h4><a id="([^"]+)">.*?Type:<\/th><td>(.*?)<\/td>.*?Default:<\/th><td>(.*?)<\/td>/gs;

/** The keys of one of Kafka's clients, from the page that its class prints. */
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

/** `540000 (9 minutes)` is 540000; two quotes stand for the empty text. */
function defaultOf(text: string): string | null {
  if (text === "" || text === "null") return null;
  return text === "&quot;&quot;" || text === '""' ? "" : text.replace(/ \(.*\)$/, "");
}
