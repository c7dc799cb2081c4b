import { isReject, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import { isOneOf } from "./error-kinds.ts";
import type { DeadLetterTopic, RetryTopic, TopicChain } from "./topic-chain.ts";

/** A failed attempt. */
export interface FailedAttempt {
  /** The retry topic that the record was read from, or undefined for the source topic. */
  readonly from: RetryTopic | undefined;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  readonly thrown: unknown;
  /** Milliseconds since the record was first written, less the listener's delay. */
  readonly ageMs: number;
}

/** The next topic of a failed record. `topic` is undefined if there is no dead-letter topic. */
export type Route =
  | { readonly kind: "retry"; readonly topic: RetryTopic }
  | { readonly kind: "dead"; readonly topic: DeadLetterTopic | undefined };

/** Chooses the next topic for a failed record, like Spring's DefaultDestinationTopicResolver. */
export function route(
  chain: TopicChain,
  options: RetryableTopicOptions,
  failed: FailedAttempt,
): Route {
  const { from, attempt, thrown, ageMs } = failed;
  const { timeout = Infinity, traversingCauses = false } = options;

  if (attempt < chain.attempts && ageMs <= timeout && isRetriable(thrown, options)) {
    const next = from?.isReused ? from : chain.retries[nextIndex(chain, failed)];
    if (next !== undefined) return { kind: "retry", topic: next };
  }

  const topic = chain.deadLetters.find(
    ({ errors }) => errors === undefined || isOneOf(thrown, errors, traversingCauses),
  );
  return { kind: "dead", topic };
}

function nextIndex({ retries }: TopicChain, { from, attempt }: FailedAttempt): number {
  if (from === undefined) return 0;
  const index = retries.indexOf(from);
  // A record from an obsolete topic joins the current chain at its attempt.
  return index >= 0 ? index + 1 : Math.min(attempt, retries.length) - 1;
}

function isRetriable(thrown: unknown, options: RetryableTopicOptions): boolean {
  if (isReject(thrown)) return false;
  if (isSerdeUnavailable(thrown)) return true;

  const { include = [], includeNames = [], exclude = [], excludeNames = [] } = options;
  const { traversingCauses = false } = options;
  const included = [...include, ...includeNames];
  if (included.length > 0) return isOneOf(thrown, included, traversingCauses);
  return !isOneOf(thrown, [...exclude, ...excludeNames], traversingCauses);
}
