import type { Backoff } from "../backoff.ts";
import type { DeadLetterTopicOptions } from "../dead-letter-topic-options.ts";
import type { BatchOptions } from "../listener-batch.ts";
import type { ListenerOptions, RetryOptions } from "../listener-options.ts";
import type { RateLimit } from "../rate-limiter.ts";
import type { DeadLetterRoute, RetryableTopicOptions } from "../retryable-topic-options.ts";
import { ISOLATED_KEYS } from "../ordering-key.ts";
import {
  anyOptions,
  callback,
  classList,
  flag,
  flagOrOptionsOf,
  numberAtLeast,
  oneOf,
  optionsOf,
  text,
  stringList,
  wholeNumber,
  type OptionRule,
  type OptionRules,
} from "./option-rules.ts";

const backoffRules: OptionRules<Backoff> = {
  delay: wholeNumber(0),
  multiplier: numberAtLeast(0),
  maxDelay: wholeNumber(0),
  random: flag,
  jitter: wholeNumber(0),
};

/** In Kafka and Spring, -1 selects the broker's default. */
const replicas: OptionRule = {
  expected: "an integer of at least 1, or -1",
  isValid: (value) => value === -1 || wholeNumber(1).isValid(value),
};

const topicConfigs: OptionRule = {
  expected: 'an object of strings, such as { "retention.ms": "86400000" }',
  isValid: (value) =>
    anyOptions.isValid(value) &&
    Object.values(value as object).every((each) => typeof each === "string"),
};

const isolatedKeyCount: OptionRule = {
  expected: `true, false, or an integer from 0 to ${ISOLATED_KEYS.max}`,
  isValid: (value) =>
    flag.isValid(value) || (wholeNumber(0).isValid(value) && Number(value) <= ISOLATED_KEYS.max),
};

const routes: OptionRule = {
  expected: "a list of { suffix, exceptions }",
  isValid: (value) =>
    Array.isArray(value) &&
    value.every((each: Partial<DeadLetterRoute> | null) => {
      return text.isValid(each?.suffix) && classList.isValid(each?.exceptions);
    }),
};

export const retryableTopicRules: OptionRules<RetryableTopicOptions> = {
  attempts: wholeNumber(1),
  backoff: optionsOf(backoffRules),
  timeout: wholeNumber(1),
  autoCreateTopics: flag,
  numPartitions: wholeNumber(1),
  replicationFactor: replicas,
  retryTopicConfigs: topicConfigs,
  dltTopicConfigs: topicConfigs,
  include: classList,
  includeNames: stringList,
  exclude: classList,
  excludeNames: stringList,
  traversingCauses: flag,
  retryTopicSuffix: text,
  dltTopicSuffix: text,
  exceptionBasedDltRouting: routes,
  topicSuffixingStrategy: oneOf("SUFFIX_WITH_DELAY_VALUE", "SUFFIX_WITH_INDEX_VALUE"),
  sameIntervalTopicReuseStrategy: oneOf("SINGLE_TOPIC", "MULTIPLE_TOPICS"),
  dltStrategy: oneOf("ALWAYS_RETRY_ON_ERROR", "FAIL_ON_ERROR", "NO_DLT"),
  autoStartDltHandler: flag,
  concurrency: wholeNumber(1),
};

/** Validation rules for single options of `listen`. `conflicts.ts` checks combinations. */
export const listenerRules: OptionRules<ListenerOptions> = {
  id: text,
  groupId: text,
  groupType: oneOf("consumer", "share"),
  concurrency: wholeNumber(1),
  ordering: oneOf("partition", "key", "none"),
  orderingKey: callback,
  isolateHotKeys: isolatedKeyCount,
  rateLimit: optionsOf<RateLimit>({ calls: wholeNumber(1), perMs: wholeNumber(1) }),
  delayMs: wholeNumber(0),
  retry: optionsOf<RetryOptions>({ attempts: wholeNumber(1), backoff: optionsOf(backoffRules) }),
  retryableTopic: optionsOf(retryableTopicRules),
  deadLetterTopic: flagOrOptionsOf<DeadLetterTopicOptions>({
    suffix: text,
    autoCreateTopics: flag,
    numPartitions: wholeNumber(1),
    replicationFactor: replicas,
    configs: topicConfigs,
  }),
  dltHandler: callback,
  reply: flag,
  lossyJson: flag,
  batch: flagOrOptionsOf<BatchOptions>({ maxRecords: wholeNumber(1), maxWaitMs: wholeNumber(0) }),
  transactional: flag,
  transactionIdPrefix: text,
  commitIntervalMs: wholeNumber(0),
  handlerTimeoutMs: wholeNumber(1),
  maxBufferedBytes: wholeNumber(1),
  idleAfterMs: wholeNumber(1),
  stuckAfterMs: wholeNumber(1),
  autoStartup: flag,
  missingTopicsFatal: flag,
  observationEnabled: flag,
  // The client validates these options.
  consumer: anyOptions,
};
