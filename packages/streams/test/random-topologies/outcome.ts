import { mock } from "node:test";
import { serdes, topic, type RecordHeaders } from "@naru/client";
import type { StreamsOptions } from "@naru/streams";
import { TopologyTestDriver } from "@naru/streams/testing";
import { Subscriber } from "../../src/processors/foreign-key-join.ts";
import { Store } from "../../src/state/store.ts";
import { buildSteps } from "./build-steps.ts";
import type { Trial } from "./trial.ts";

/** The result of a trial. A record is a line of key, value, timestamp and headers. */
export interface Outcome {
  readonly description: string;
  readonly topics: Readonly<Record<string, readonly string[]>>;
  readonly dropped: number;
}

/** Returns the application's options in a trial. */
export function optionsOf({ steps, optimization, cacheBytes, isInMemory }: Trial): StreamsOptions {
  return {
    applicationId: "app",
    topologyOptimization: optimization,
    statestoreCacheMaxBytes: cacheBytes,
    defaultDslStore: isInMemory ? "in_memory" : "sqlite",
    processingExceptionHandler: steps.some(({ throws }) => throws) ? "continue" : "fail",
  };
}

/** Formats a record as `Topologies.java` does. */
export function lineOf({
  key,
  value,
  timestamp,
  headers,
}: {
  key: Buffer | null;
  value: Buffer | null;
  timestamp: number;
  headers: RecordHeaders;
}): string {
  const pairs = headers.map(([header, bytes]) => `${header}=${hex(bytes)}`);
  return [hex(key), hex(value), timestamp, ...pairs].join(" ");
}

export function runOnNaru(trial: Trial): Outcome {
  const { steps, inputs, optimization } = trial;
  const topology = buildSteps(steps).build({ topologyOptimization: optimization });
  using driver = new TopologyTestDriver(topology, optionsOf(trial));
  for (const { topic: name, header, ...record } of inputs) {
    const input = driver.inputTopic(topic(name, { key: serdes.string, value: serdes.string }));
    input.pipeRecord({ ...record, headers: header === undefined ? {} : { h: header } });
  }
  const linesOf = (name: string): string[] =>
    driver.outputTopic(topic(name)).readRecordsToList().map(lineOf);
  const topics = Object.fromEntries(
    Array.from(driver.producedTopicNames(), (name) => [name, linesOf(name)]),
  );
  return {
    description: topology.describe(),
    topics,
    dropped: driver.metrics()["dropped-records-total"],
  };
}

/** Returns the outcome if foreign-key joins dropped stale deletions, as Java's do. */
export function outcomeWithoutResubscribing(trial: Trial): Outcome {
  const resubscribeMock = mock.method(Subscriber.prototype, "resubscribe", () => true);
  try {
    return runOnNaru(trial);
  } finally {
    resubscribeMock.mock.restore();
  }
}

/** Runs `work` with table joins that read updates from the other table's cache, as Java's do. */
export function withCachedLookups<Result>(work: () => Result): Result {
  const get: Store["get"] = Reflect.get(Store.prototype, "get");
  const getMock = mock.method(Store.prototype, "get", function (this: Store, key: unknown) {
    return get.call(this, key, "latest");
  });
  try {
    return work();
  } finally {
    getMock.mock.restore();
  }
}

/**
 * Normalizes an outcome by sorting everything that Java reads from a HashMap: nodes, names in
 * lists, and the keys that `suppress` logs.
 */
export function normalizeOutcome({ description, topics }: Outcome): object {
  const sortedLists = description.replaceAll(/(?<=--> |<-- |\[)[^\]\n]*/g, (list) =>
    list.split(", ").sort().join(", "),
  );
  const isSuppressChangelog = (lines: readonly string[]): boolean =>
    lines.every((line) => /( v=03| null 0)$/.test(line));
  return {
    description: sortedLists
      .split(/(?=  Sub-topology)/)
      .map((part) => part.split(/\n(?! {6})/).sort()),
    topics: Object.fromEntries(
      Object.entries(topics).map(([name, lines]) => [
        name,
        isSuppressChangelog(lines) ? sortLinesByKey(lines) : lines,
      ]),
    ),
  };
}

/** Sorts lines by key, preserving the order of each key's records. */
export function sortLinesByKey(lines: readonly string[]): string[] {
  const keyOf = (line: string): string => line.slice(0, line.indexOf(" "));
  return lines.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
}

function hex(bytes: Buffer | null): string {
  return bytes?.toString("hex") ?? "null";
}
