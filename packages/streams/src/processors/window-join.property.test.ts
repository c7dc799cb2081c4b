import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  at,
  DrivenTopology,
  inputLists,
  output,
  topics,
  type Input,
} from "./driven-topology.fixture.ts";
import type { JoinKind } from "./window-join.ts";

type Event = Required<Input>;
type Windows = Record<"beforeMs" | "afterMs" | "graceMs", number>;

const joiner = (left: unknown, right: unknown, key: unknown): string => [key, left, right].join();
const bounds = fc.constantFrom(
  { beforeMs: 2, afterMs: 2 },
  { beforeMs: 0, afterMs: 4 },
  { beforeMs: 5, afterMs: 1 },
  { beforeMs: -1, afterMs: 3 },
);

/** Java's `KStreamKStreamJoin`, on lists instead of stores. */
class Model {
  droppedCount = 0;
  readonly #kind: JoinKind;
  readonly #windows: Windows;
  readonly #stored: Event[] = [];
  #unmatched: Event[] = [];
  #streamTime = 0;
  /** Java's `minTime`, which decides when the unmatched records are scanned. */
  #minTime = Infinity;

  constructor(kind: JoinKind, windows: Windows) {
    this.#kind = kind;
    this.#windows = windows;
  }

  add(event: Event): string[] {
    const isOuter = this.#kind === "outerJoin" || this.#kind === `${event.side}Join`;
    this.#streamTime = Math.max(this.#streamTime, event.timestamp);
    if (event.value === null || (event.key === null && !isOuter)) {
      this.droppedCount += 1;
      return [];
    }
    if (event.key === null) return [result(event)];
    const closed = event.timestamp === this.#streamTime ? this.#takeClosed(event) : [];
    const partners = this.#partnersOf(event);
    this.#stored.push(event);
    this.#unmatched = this.#unmatched.filter((it) => !partners.includes(it));
    const results = [...closed.map((it) => result(it)), ...partners.map((it) => result(event, it))];
    if (partners.length > 0 || !isOuter) return results;
    if (Math.max(0, this.#endOf(event)) < this.#streamTime) return [...results, result(event)];
    this.#unmatched.push(event);
    this.#minTime = Math.min(this.#minTime, event.timestamp);
    return results;
  }

  #partnersOf({ side, key, timestamp }: Event): Event[] {
    const { beforeMs, afterMs, graceMs } = this.#windows;
    const others = this.#stored.filter((it) => it.side !== side);
    const expiredMs = Math.max(...others.map((it) => it.timestamp)) - beforeMs - afterMs - graceMs;
    return others
      .filter((it) => it.key === key && it.timestamp > expiredMs)
      .filter((it) => timestamp <= this.#endOf(it))
      .filter((it) => it.timestamp <= Math.max(0, this.#endOf({ side, timestamp })))
      .sort((a, b) => a.timestamp - b.timestamp);
  }

  #takeClosed({ side }: Event): Event[] {
    if (this.#isOpen({ side, timestamp: this.#minTime })) return [];
    const order = (it: Event): string => `${it.side === "right" ? 0 : 1}${it.key}`;
    this.#unmatched.sort((a, b) => a.timestamp - b.timestamp || order(a).localeCompare(order(b)));
    const openSides = new Set<string>();
    const closed: Event[] = [];
    this.#minTime = Infinity;
    for (const event of this.#unmatched) {
      this.#minTime = event.timestamp;
      if (openSides.size === 2) break;
      if (this.#isOpen(event)) openSides.add(event.side);
      else closed.push(event);
    }
    this.#unmatched = this.#unmatched.filter((it) => !closed.includes(it));
    return closed;
  }

  #isOpen(event: Pick<Event, "side" | "timestamp">): boolean {
    return this.#endOf(event) + this.#windows.graceMs >= this.#streamTime;
  }

  #endOf({ side, timestamp }: Pick<Event, "side" | "timestamp">): number {
    return timestamp + this.#windows[side === "left" ? "afterMs" : "beforeMs"];
  }
}

function result(event: Event, partner?: Event): string {
  const [left, right] = event.side === "left" ? [event, partner] : [partner, event];
  const timestamp = Math.max(event.timestamp, partner?.timestamp ?? 0);
  return `${event.key}: ${joiner(left?.value, right?.value, event.key)} @${timestamp}`;
}

for (const kind of ["join", "leftJoin", "outerJoin"] as const) {
  test(`${kind} of two streams emits the same results as Kafka Streams, in the same order`, async () => {
    const lists = fc.oneof(inputLists(2), inputLists(8));
    const property = fc.property(bounds, fc.constantFrom(0, 3), lists, (reach, graceMs, list) => {
      const windows = { ...reach, graceMs };
      const topology = new DrivenTopology((builder) => {
        const left = builder.stream(topics.left);
        left[kind as "outerJoin"](builder.stream(topics.right), joiner, windows).to(output);
      });
      const model = new Model(kind, windows);
      for (const event of list) assert.deepEqual(topology.pipe(event).results(), model.add(event));
      assert.equal(topology.droppedCount, model.droppedCount);
    });
    await fc.assert(property, { numRuns: kind === "join" ? 15 : 50 });
  });
}

function selfJoin(windows: Windows, topologyOptimization: string): DrivenTopology {
  return new DrivenTopology(
    (builder) => {
      const stream = builder.stream(topics.left);
      stream.join(stream, joiner, windows).to(output);
    },
    { topologyOptimization },
  );
}

test("a self-join with a single store emits the same results as one with two stores", async () => {
  const property = fc.property(bounds, inputLists(6), (reach, list) => {
    fc.pre(reach.beforeMs >= 0);
    const [two, one] = ["none", "single.store.self.join"].map((optimization) =>
      selfJoin({ ...reach, graceMs: 100 }, optimization).pipe(
        ...list.map((input) => ({ ...input, side: "left" as const })),
      ),
    );
    assert.deepEqual(one!.results(), two!.results());
    assert.equal(one!.droppedCount, list.filter((it) => !it.key || !it.value).length);
  });
  await fc.assert(property, { numRuns: 8 });
});

test("a self-join with a single store does not join an expired record with itself", () => {
  const topology = selfJoin({ beforeMs: 0, afterMs: 0, graceMs: 10 }, "single.store.self.join");
  assert.deepEqual(topology.pipe(...at(100, 91, 92)).results(), ["k: k,a,a @100", "k: k,c,c @92"]);
});
