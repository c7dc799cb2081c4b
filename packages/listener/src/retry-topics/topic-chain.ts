import { delaysOf, isRandomized } from "../backoff.ts";
import type { ErrorClass, RetryableTopicOptions } from "../retryable-topic-options.ts";

// Topic names follow Spring's DestinationTopicPropertiesFactory, so that Spring and Naru can share
// a chain:
//
//   delays of 1, 2 and 4 s            t  t-retry-1000  t-retry-2000  t-retry-4000  t-dlt
//   one delay, or all equal           t  t-retry                                   t-dlt
//   delays of 1, 2, 2 and 2 s         t  t-retry-1000  t-retry-2000 (three times)  t-dlt
//   all equal, MULTIPLE_TOPICS        t  t-retry-0     t-retry-1     t-retry-2     t-dlt
//
// The group of each topic has the same suffix as the topic.

const DEFAULT_ATTEMPTS = 3;
/** The largest attempt number that the retry_topic-attempts header may hold. */
export const ATTEMPTS_MAX = 32_767;

/** A topic whose records are all retried after the same delay. */
export interface RetryTopic {
  readonly suffix: string;
  readonly delayMs: number;
  /**
   * Whether failed records return to this topic until no attempts remain. Only the last is reused.
   */
  readonly isReused: boolean;
}

export interface DeadLetterTopic {
  readonly suffix: string;
  /** The errors routed to this topic, or undefined for the default dead-letter topic. */
  readonly errors: readonly ErrorClass[] | undefined;
}

/** The topics that a record passes through if it keeps failing. */
export interface TopicChain {
  /** Maximum attempts, including the first. */
  readonly attempts: number;
  /** The suffix of retry topics, without their numbers. */
  readonly retrySuffix: string;
  readonly retries: readonly RetryTopic[];
  /** The default dead-letter topic is last. Empty with NO_DLT. */
  readonly deadLetters: readonly DeadLetterTopic[];
}

export function topicChain(options: RetryableTopicOptions): TopicChain {
  const { attempts = DEFAULT_ATTEMPTS, backoff = {} } = options;
  const delays = delaysOf(backoff, attempts - 1);
  return {
    attempts,
    retrySuffix: retrySuffixOf(options),
    retries: retryTopics(delays, options),
    deadLetters: deadLetterTopics(options),
  };
}

function retrySuffixOf(options: RetryableTopicOptions): string {
  return options.retryTopicSuffix || "-retry";
}

function retryTopics(delays: readonly number[], options: RetryableTopicOptions): RetryTopic[] {
  const suffix = retrySuffixOf(options);
  const reusesTopics = options.sameIntervalTopicReuseStrategy !== "MULTIPLE_TOPICS";
  const counts = new Map<number, number>();
  for (const delayMs of delays) counts.set(delayMs, (counts.get(delayMs) ?? 0) + 1);
  const countOf = (delayMs: number): number => counts.get(delayMs)!;

  const reuseCount = reusesTopics && delays.length > 1 ? countOf(delays.at(-1)!) - 1 : 0;
  const topicDelays = delays.slice(0, delays.length - reuseCount);

  const isByIndex =
    isRandomized(options.backoff ?? {}) ||
    options.topicSuffixingStrategy === "SUFFIX_WITH_INDEX_VALUE" ||
    (delays.length > 1 && countOf(delays[0]!) === delays.length);

  return topicDelays.map((delayMs, index) => {
    const isRepeated = countOf(delayMs) > 1;
    const number = isByIndex ? index : delayMs;
    const repetition =
      !isByIndex && !reusesTopics && isRepeated ? `-${index - delays.indexOf(delayMs)}` : "";
    return {
      suffix:
        reusesTopics && topicDelays.length === 1 ? suffix : `${suffix}-${number}${repetition}`,
      delayMs,
      isReused: reusesTopics && isRepeated,
    };
  });
}

/** Returns why the options do not give a valid chain, or undefined if they do. */
export function chainProblem(options: RetryableTopicOptions): string | undefined {
  const { attempts = DEFAULT_ATTEMPTS, backoff = {} } = options;
  // Spring reads a larger attempt number as 1, and would restart the count.
  if (attempts > ATTEMPTS_MAX) return `attempts is ${attempts}, expected at most ${ATTEMPTS_MAX}.`;
  const { retries, deadLetters } = topicChain(options);
  const unboundedIndex = delaysOf(backoff, attempts - 1).findIndex(
    (each) => !Number.isSafeInteger(each),
  );
  if (unboundedIndex >= 0) {
    return `the delay before attempt ${unboundedIndex + 2} would be unbounded. Set backoff.maxDelay.`;
  }
  const suffixes = new Set<string>();
  const duplicate = [...retries, ...deadLetters].find(({ suffix }) => {
    const isKnown = suffixes.has(suffix);
    suffixes.add(suffix);
    return isKnown;
  });
  if (duplicate === undefined) return undefined;
  return `two of its topics would have the suffix '${duplicate.suffix}'.`;
}

function deadLetterTopics(options: RetryableTopicOptions): DeadLetterTopic[] {
  if (options.dltStrategy === "NO_DLT") return [];
  const suffix = options.dltTopicSuffix || "-dlt";
  const routes = options.exceptionBasedDltRouting ?? [];
  return [
    ...routes.map((each) => ({ suffix: each.suffix + suffix, errors: each.exceptions })),
    { suffix, errors: undefined },
  ];
}
