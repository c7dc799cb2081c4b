import { connectionHint, nestedConsumerHint } from "@naru/client/parts";

const OWN_COMMITS = "Offsets are committed after records are processed, every commitIntervalMs.";

/** Advice for the options of KafkaJS's `run`, which only `listen` has a replacement for. */
const runHints: ReadonlyMap<string, string> = new Map([
  ["eachMessage", "Pass the handler as the third argument of listen."],
  ["eachBatch", "Set batch: true, and pass the handler as the third argument of listen."],
  ["partitionsConsumedConcurrently", "Use concurrency."],
]);

/** Returns advice for an unknown option of a listener. */
export function listenerOptionHint(name: string): string | undefined {
  return runHints.get(name) ?? streamOptionHint(name);
}

/** Returns advice for an unknown option of a `RecordStream`. */
export function streamOptionHint(name: string): string | undefined {
  if (/^(autoCommit|enableAutoCommit$)/.test(name)) return OWN_COMMITS;
  return nestedConsumerHint(name) ?? connectionHint(name);
}
