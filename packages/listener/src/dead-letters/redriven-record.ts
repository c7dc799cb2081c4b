import type { ProducerRecord } from "@naru/client";
import { groupHeader, nextAttemptHeaders, type Header } from "../retry-topics/retry-headers.ts";
import type { DeadLetter } from "./dead-letter.ts";
import type { Route } from "./routes.ts";

/** Matches the headers that frameworks add when they retry or dead-letter a record. */
const ADDED = new RegExp(
  `^(?:${[
    "kafka_(?:original|dlt|exception|key-exception)-",
    "retry_topic-",
    "naru_group$",
    "dead-letter-",
    "x-exception-",
    "x-original-(?:topic|partition|offset|timestamp)",
    String.raw`__(?:connect|streams|dlq)\.errors\.`,
  ].join("|")})`,
);

/** Matches the origin headers. Without retry topics, Spring adds `dlt-` to each name. */
const ORIGIN = /^kafka_(?:dlt-)?original-/;
const GROUP = "kafka_dlt-original-consumer-group";

/**
 * Builds the record to send for a dead letter. For a retry topic, it gets the headers of a first
 * failure. For any other topic, it keeps only its original headers.
 */
export function redrivenRecord(letter: DeadLetter, route: Route, nowMs: number): ProducerRecord {
  const { key, value, headers } = letter.record;
  const originalHeaders = headers.filter(([name]) => !ADDED.test(name));
  const { topic } = route;
  const isChain = route.isRetry || topic === letter.origin?.topic;
  const partition = letter.origin?.partition ?? -1;
  return {
    topic,
    // Source and retry topics keep the original partition. Other topics partition by key.
    partition:
      isChain && partition >= 0 && partition < route.partitionCount ? partition : undefined,
    key,
    value,
    headers: route.isRetry
      ? [...originalHeaders, ...originOf(headers), ...failedOnce(route, nowMs)]
      : originalHeaders,
  };
}

/** Returns the first value of each origin header, which refers to the original record. */
function originOf(headers: readonly Header[]): Header[] {
  const origin = new Map<string, Header>();
  for (const [name, value] of headers) {
    if (!ORIGIN.test(name)) continue;
    const kept = name === GROUP ? name : name.replace(ORIGIN, "kafka_original-");
    if (!origin.has(kept)) origin.set(kept, [kept, value]);
  }
  return [...origin.values()];
}

/** Returns the retry headers of a first failure, with the next attempt due immediately. */
function failedOnce({ topic, groupId }: Route, nowMs: number): Header[] {
  const next = nextAttemptHeaders({ firstWrittenMs: nowMs, attempt: 2, dueMs: nowMs });
  return groupId === undefined ? next : [...next, groupHeader(topic, groupId)];
}
