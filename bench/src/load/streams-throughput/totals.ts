import type { InputEvent } from "./backlog.ts";
import { JOIN_WITHIN_MS, type Shape, WINDOW_MS } from "./throughput-load.ts";

/** By output key, its final count, its window's final cents, or its number of join results. */
export type Totals = Map<string, number>;

/** Computes the totals from the input, without a streams library. */
export function expectedTotals(shape: Shape, events: Iterable<InputEvent>): Totals {
  if (shape === "join") return joinTotals(events);

  const totals: Totals = new Map();
  for (const { key, timestamp, cents } of events) {
    if (shape === "count") add(totals, key, 1);
    else add(totals, `${key} ${timestamp - (timestamp % WINDOW_MS)}`, cents);
  }
  return totals;
}

function joinTotals(events: Iterable<InputEvent>): Totals {
  const totals: Totals = new Map();
  const recentByKey = new Map<string, InputEvent[]>();
  for (const event of events) {
    const { key, topic, timestamp } = event;
    const recent = (recentByKey.get(key) ?? []).filter(
      (earlier) => timestamp - earlier.timestamp <= JOIN_WITHIN_MS,
    );
    for (const earlier of recent) if (earlier.topic !== topic) add(totals, key, 1);
    recentByKey.set(key, [...recent, event]);
  }
  return totals;
}

/** Applies one record of an application's output topic to its totals. */
export function addResult(totals: Totals, shape: Shape, key: string, value: Buffer): void {
  if (shape === "join") add(totals, key, 1);
  else if (shape === "count") totals.set(key, Number(value.readBigInt64BE()));
  else totals.set(key, (JSON.parse(value.toString()) as { cents: number }).cents);
}

/** Describes the first difference, or returns undefined if the totals are equal. */
export function differenceOf(totals: { expected: Totals; actual: Totals }): string | undefined {
  const { expected, actual } = totals;
  for (const [key, total] of expected) {
    const found = actual.get(key);
    if (found !== total)
      return `The total of '${key}' is ${found ?? "missing"}, expected ${total}.`;
  }

  if (actual.size === expected.size) return undefined;
  return `The output has ${actual.size} keys, expected ${expected.size}.`;
}

function add(totals: Totals, key: string, amount: number): void {
  totals.set(key, (totals.get(key) ?? 0) + amount);
}
