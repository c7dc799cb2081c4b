import type { ProducerRecord } from "@naru/client";
import { RecordView } from "@naru/client/parts";
import { groupHeader, nextAttemptHeaders, type Header } from "../retry-topics/retry-headers.ts";
import type { DeadLetter } from "./dead-letter.ts";
import type { Route } from "./routes.ts";

/** Matches the headers that frameworks add when they retry or dead-letter a record. */
const FRAMEWORK_HEADER = new RegExp(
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
const ORIGIN_HEADER = /^kafka_(?:dlt-)?original-/;
const ORIGINAL_GROUP_HEADER = "kafka_dlt-original-consumer-group";

/**
 * Builds the record to send for a dead letter. For a retry topic, it gets the headers of a first
 * failure. For any other topic, it keeps only its original headers.
 */
export function redrivenRecord(letter: DeadLetter, route: Route, nowMs: number): ProducerRecord {
  const { record } = letter;
  const { headers } = record;
  const originalHeaders: Header[] = [];
  // V8 has no fast `filter` for these headers, which are a subclass of Array.
  for (let index = 0; index < headers.length; index += 1)
    if (!FRAMEWORK_HEADER.test(headers[index]![0])) originalHeaders.push(headers[index]!);

  const { topic } = route;
  const keepsPartition = route.isRetry || topic === letter.origin?.topic;
  const partition = letter.origin?.partition ?? -1;
  return {
    topic,
    // Source and retry topics keep the original partition. Other topics partition by key.
    partition:
      keepsPartition && partition >= 0 && partition < route.partitionCount ? partition : undefined,
    key: RecordView.borrow(record, "key"),
    value: RecordView.borrow(record, "value"),
    headers: route.isRetry
      ? [...originalHeaders, ...originHeadersOf(headers), ...firstFailureHeaders(route, nowMs)]
      : originalHeaders,
  };
}

/** Returns the first value of each origin header, which refers to the original record. */
function originHeadersOf(headers: readonly Header[]): Header[] {
  const origin = new Map<string, Header>();
  for (const [name, value] of headers) {
    if (!ORIGIN_HEADER.test(name)) continue;
    const normalizedName =
      name === ORIGINAL_GROUP_HEADER ? name : name.replace(ORIGIN_HEADER, "kafka_original-");
    if (!origin.has(normalizedName)) origin.set(normalizedName, [normalizedName, value]);
  }
  return [...origin.values()];
}

/** Returns the retry headers of a first failure, with the next attempt due immediately. */
function firstFailureHeaders({ topic, groupId }: Route, nowMs: number): Header[] {
  const next = nextAttemptHeaders({ firstWrittenMs: nowMs, attempt: 2, dueMs: nowMs });
  return groupId === undefined ? next : [...next, groupHeader(topic, groupId)];
}
