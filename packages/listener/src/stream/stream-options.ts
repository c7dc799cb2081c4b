import type { Kafka, Topic } from "@naru/client";
import { ConfigError } from "@naru/config";
import type { ListenerOptions, ListenerTopics } from "../listener-options.ts";
import { checkKafka } from "../settings/check-kafka.ts";
import { listenerRules } from "../settings/listener-rules.ts";
import type { ListenerSettings } from "../settings/listener-settings.ts";
import { streamOptionHint } from "../settings/option-hints.ts";
import { validateOptions, wholeNumber, type OptionRules } from "../settings/option-rules.ts";
import { resolveListenerSettings } from "../settings/read-listener.ts";

/** Options of a `RecordStream`. A record is open from when it is read until its `done` call. */
export interface RecordStreamOptions extends Pick<
  ListenerOptions,
  "commitIntervalMs" | "maxBufferedBytes" | "consumer"
> {
  /** The consumer group. */
  readonly groupId: string;
  /** Maximum open records, across partitions. They must fit in `maxBufferedBytes`. Default: 100. */
  readonly maxOpenRecords?: number | undefined;
  /**
   * Time in ms that a rebalance or `close` waits for open records. If the sink made progress
   * meanwhile, the oldest open record gets the same time again. Default: 5,000.
   */
  readonly drainTimeoutMs?: number | undefined;
  /** Time in ms that a record can be the oldest open one before a warning. Default: 60,000. */
  readonly stuckAfterMs?: number | undefined;
}

const streamRules: OptionRules<RecordStreamOptions> = {
  groupId: listenerRules.groupId,
  maxOpenRecords: listenerRules.concurrency,
  drainTimeoutMs: wholeNumber(0),
  stuckAfterMs: listenerRules.stuckAfterMs,
  commitIntervalMs: listenerRules.commitIntervalMs,
  maxBufferedBytes: listenerRules.maxBufferedBytes,
  consumer: listenerRules.consumer,
};

export type StreamSettings = ListenerSettings & { readonly drainTimeoutMs: number };

/** Validates a stream's options and applies the defaults. Throws a ConfigError. */
export function streamSettings(
  kafka: Kafka,
  topics: ListenerTopics<string | Topic>,
  options: RecordStreamOptions,
): StreamSettings {
  checkKafka(kafka, "RecordStream", ", topics, options");

  const problems = validateOptions(options, streamRules, { hintFor: streamOptionHint });
  if (options.groupId === undefined)
    problems.push({ key: "groupId", problem: "groupId is required to commit offsets." });
  if (problems.length > 0)
    throw new ConfigError(problems.map((each) => ({ ...each, source: "RecordStream" })));

  const { maxOpenRecords = 100, drainTimeoutMs = 5_000, stuckAfterMs = 60_000, ...rest } = options;
  const settings = resolveListenerSettings({
    kafka,
    topics,
    options: { ...rest, stuckAfterMs, concurrency: maxOpenRecords, ordering: "none" },
    handler: () => {},
    common: {},
    others: [],
  });
  return { ...settings, drainTimeoutMs };
}
