import { mock } from "node:test";
import { serdes, topic } from "@naru/client";
import { TopologyTestDriver } from "@naru/streams/testing";
import { Subscriber } from "../../src/processors/foreign-key-join.ts";
import { buildSteps } from "./build-steps.ts";
import type { Trial } from "./trial.ts";

/** The result of a trial. A record is a line of key, value, timestamp and headers. */
export interface Outcome {
  readonly description: string;
  readonly topics: Readonly<Record<string, readonly string[]>>;
  readonly dropped: number;
}

export function ourOutcome({
  steps,
  inputs,
  optimization,
  cacheBytes,
  isInMemory,
}: Trial): Outcome {
  const topology = buildSteps(steps).build({ topologyOptimization: optimization });
  using driver = new TopologyTestDriver(topology, {
    applicationId: "app",
    statestoreCacheMaxBytes: cacheBytes,
    defaultDslStore: isInMemory ? "in_memory" : "sqlite",
  });
  for (const { topic: name, header, ...record } of inputs) {
    const input = driver.inputTopic(topic(name, { key: serdes.string, value: serdes.string }));
    input.pipeRecord({ ...record, headers: header === undefined ? {} : { h: header } });
  }
  const linesOf = (name: string): string[] =>
    driver
      .outputTopic(topic(name))
      .readRecordsToList()
      .map(({ key, value, timestamp, headers }) =>
        [
          hex(key),
          hex(value),
          timestamp,
          ...headers.map(([header, bytes]) => `${header}=${hex(bytes)}`),
        ].join(" "),
      );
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
  const disabled = mock.method(Subscriber.prototype, "resubscribe", () => true);
  try {
    return ourOutcome(trial);
  } finally {
    disabled.mock.restore();
  }
}

/**
 * Normalizes an outcome by sorting everything that Java reads from a HashMap: nodes, names in
 * lists, and the keys that `suppress` logs.
 */
export function comparable({ description, topics }: Outcome): object {
  const sortedLists = description.replaceAll(/(?<=--> |<-- |\[)[^\]\n]*/g, (list) =>
    list.split(", ").sort().join(", "),
  );
  const isOfSuppress = (lines: readonly string[]): boolean =>
    lines.every((line) => /( v=03| null 0)$/.test(line));
  return {
    description: sortedLists
      .split(/(?=  Sub-topology)/)
      .map((part) => part.split(/\n(?! {6})/).sort()),
    topics: Object.fromEntries(
      Object.entries(topics).map(([name, lines]) => [
        name,
        isOfSuppress(lines) ? byKey(lines) : lines,
      ]),
    ),
  };
}

/** Sorts lines by key, preserving the order of each key's records. */
export function byKey(lines: readonly string[]): string[] {
  const keyOf = (line: string): string => line.slice(0, line.indexOf(" "));
  return lines.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
}

function hex(bytes: Buffer | null): string {
  return bytes?.toString("hex") ?? "null";
}
