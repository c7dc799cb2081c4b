import type { Kafka } from "@naru/client";
import type { Backoff } from "../backoff.ts";
import type { ListenerOptions } from "../listener-options.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import { valueTypes, springOptions, type SpringKeys } from "./spring-keys.ts";

const COMMIT_HINT =
  "Offsets are committed every commitIntervalMs, never past an unprocessed record.";
const STUCK_EVENT_HINT = "Listen for the 'stuck' event, which is emitted after stuckAfterMs.";

/** `spring.kafka.listener` of Spring Boot 3 and 4. */
const listenerKeys: SpringKeys<ListenerOptions> = {
  "listener.ack-count": COMMIT_HINT,
  "listener.ack-mode": COMMIT_HINT,
  "listener.ack-time": ["commitIntervalMs", valueTypes.duration],
  "listener.async-acks":
    "Set the 'ordering' option to 'key' or 'none' to let records complete out of order.",
  "listener.auth-exception-retry-interval":
    "A listener retries automatically after an authentication or authorization failure.",
  "listener.auto-startup": ["autoStartup", valueTypes.flag],
  "listener.await-async-results-on-stop": "A closing listener always waits for running handlers.",
  "listener.change-consumer-thread-name": "A listener does not have a dedicated thread.",
  "listener.client-id":
    "Listeners use the client id of their Kafka instance. Set spring.kafka.client-id.",
  "listener.concurrency": ["concurrency", valueTypes.count],
  "listener.idle-between-polls":
    "Set 'concurrency' to limit how many records are processed at once.",
  "listener.idle-event-interval": ["idleAfterMs", valueTypes.duration],
  "listener.idle-partition-event-interval":
    "The 'idle' event covers all partitions. Set listener.idle-event-interval.",
  "listener.immediate-stop": "A closing listener never starts another record.",
  "listener.log-container-config": "Log the options where you call 'listen'.",
  "listener.missing-topics-fatal": ["missingTopicsFatal", valueTypes.flag],
  "listener.monitor-interval": STUCK_EVENT_HINT,
  "listener.no-poll-threshold": STUCK_EVENT_HINT,
  "listener.observation-enabled": ["observationEnabled", valueTypes.flag],
  "listener.poll-timeout":
    "Set spring.kafka.consumer.fetch-max-wait to control how long a fetch waits.",
  "listener.type": "To receive batches, set 'batch: true' in the listener's options.",
};

interface RetryTopic extends Backoff {
  readonly enabled?: boolean;
  readonly attempts?: number;
}

/** `spring.kafka.retry.topic`. The last four keys are from Spring Boot 3.3 and earlier. */
const retryKeys: SpringKeys<RetryTopic> = {
  "retry.topic.enabled": ["enabled", valueTypes.flag],
  "retry.topic.attempts": ["attempts", valueTypes.count],
  "retry.topic.backoff.delay": ["delay", valueTypes.duration],
  "retry.topic.backoff.max-delay": ["maxDelay", valueTypes.duration],
  "retry.topic.backoff.multiplier": ["multiplier", valueTypes.factor],
  "retry.topic.backoff.random": ["random", valueTypes.flag],
  "retry.topic.backoff.jitter": ["jitter", valueTypes.duration],
  "retry.topic.delay": ["delay", valueTypes.duration],
  "retry.topic.max-delay": ["maxDelay", valueTypes.duration],
  "retry.topic.multiplier": ["multiplier", valueTypes.factor],
  "retry.topic.random-back-off": ["random", valueTypes.flag],
};

const TRANSACTION_PREFIX_KEY = "producer.transaction-id-prefix";

/** Returns the options that `spring.kafka` sets for all listeners. */
export function springListenerOptions(kafka: Kafka): ListenerOptions {
  const transactionKeys: SpringKeys<ListenerOptions> = {
    [TRANSACTION_PREFIX_KEY]: ["transactionIdPrefix", valueTypes.text],
  };
  const transactions = springOptions(kafka, transactionKeys, [TRANSACTION_PREFIX_KEY]);
  const options: ListenerOptions = {
    ...springOptions(kafka, listenerKeys, ["listener."]),
    ...transactions,
    // As in Spring Boot, setting the prefix makes all listeners transactional.
    transactional: transactions.transactionIdPrefix !== undefined || undefined,
  };

  const { enabled, attempts, ...backoff } = springOptions(kafka, retryKeys, ["retry."]);
  if (enabled !== true) return options;

  // Spring Boot's defaults for these properties, which differ from those of @RetryableTopic.
  const retryableTopic: RetryableTopicOptions = {
    attempts,
    backoff,
    topicSuffixingStrategy: "SUFFIX_WITH_INDEX_VALUE",
    autoCreateTopics: false,
  };
  return { ...options, retryableTopic };
}
