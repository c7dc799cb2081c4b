import { serdes, topic } from "@naru/client";
import * as fc from "fast-check";
import { changeSerde } from "../bytes/change-serde.ts";
import { StreamsBuilder, type KTable, type Windowed } from "../index.ts";
import { TopologyTestDriver, type TestDriverOptions } from "../testing.ts";

const text = { key: serdes.string, value: serdes.string };
const changes = topic("test-changes-repartition", { ...text, value: changeSerde(text.value) });
export const topics = { left: topic("left", text), right: topic("right", text) };
export const output = topic("output", text);
export const NO_CACHE = { statestoreCacheMaxBytes: 0 };

export interface Input {
  readonly side?: keyof typeof topics;
  readonly key?: string | null;
  readonly value: string | null;
  readonly timestamp: number;
}

/** Returns records of the key "k" with these timestamps and the values a, b, c and so on. */
export function at(...timestamps: number[]): Input[] {
  return timestamps.map((timestamp, index) => ({ value: letter(index), timestamp }));
}

/** Generates records with distinct values and some nulls. Time advances, but not in order. */
export function inputLists(disorderMs: number): fc.Arbitrary<Required<Input>[]> {
  const shape = fc.record({
    side: fc.constantFrom("left", "right"),
    key: fc.constantFrom("k", "k", "k", "k", "k", "other", "other", null),
    isNull: fc.constantFrom(false, false, false, false, false, true),
    delayMs: fc.nat(disorderMs),
  });
  return fc.noBias(fc.array(shape, { minLength: 16, maxLength: 24 })).map((shapes) =>
    shapes.map(({ side, key, isNull, delayMs }, index) => ({
      side,
      key,
      value: isNull ? null : letter(index),
      timestamp: index + delayMs,
    })),
  );
}

/** Names a window as "key start-end". */
export function windowName({ key, window }: Windowed<string>): string {
  return `${key} ${window.start}-${window.end}`;
}

/** Makes the table's changes, with their old values, available to `DrivenTopology.changes`. */
export function captureChanges<K>(table: KTable<K, string>, name: (key: K) => string): void {
  table.groupBy((key, value) => [name(key), value], { name: "changes", ...text }).count();
}

/** A topology in the test driver, with its results as text. */
export class DrivenTopology {
  readonly driver: TopologyTestDriver;

  constructor(define: (builder: StreamsBuilder) => void, options: TestDriverOptions = {}) {
    const builder = new StreamsBuilder();
    define(builder);
    this.driver = new TopologyTestDriver(builder, options);
  }

  get droppedCount(): number {
    return this.driver.metrics()["dropped-records-total"];
  }

  pipe(...inputs: readonly Input[]): this {
    for (const { side = "left", key = "k", value, timestamp } of inputs)
      this.driver.inputTopic(topics[side]).pipeInput(key, value, timestamp);
    return this;
  }

  /** Takes the records of the output topic, as "key: value @timestamp". */
  results(): string[] {
    const records = this.driver.outputTopic(output).readRecordsToList();
    return records.map(({ key, value, timestamp }) => `${key}: ${value} @${timestamp}`);
  }

  /** Takes the captured changes, as "key: old > new @timestamp". */
  changes(): string[] {
    return this.driver
      .outputTopic(changes)
      .readRecordsToList()
      .map(({ key, value, timestamp }) => {
        const { oldValue, newValue } = value as Record<"oldValue" | "newValue", string | null>;
        return `${key}: ${oldValue} > ${newValue} @${timestamp}`;
      });
  }
}

function letter(index: number): string {
  return String.fromCodePoint(97 + index);
}
