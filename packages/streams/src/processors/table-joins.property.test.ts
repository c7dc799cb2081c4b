// Method: compare each join with its definition, evaluated on two maps.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { StreamsBuilder } from "../index.ts";
import {
  at,
  captureChanges,
  DrivenTopology,
  inputLists,
  NO_CACHE,
  output,
  topics,
  type Input,
} from "./driven-topology.fixture.ts";
import type { JoinKind } from "./window-join.ts";

type Pair = Partial<Record<"left" | "right", Input | undefined>>;

const runs = { numRuns: 8 };
const joiner = (left: unknown, right: unknown, key: unknown): string => [key, left, right].join();
/** More values are null, so that rows are often deleted. */
const inputs = inputLists(8).map((list) =>
  list.map((input) => (input.timestamp % 3 === 0 ? { ...input, value: null } : input)),
);

function joinedTables(builder: StreamsBuilder, kind: JoinKind) {
  return builder.table(topics.left)[kind as "outerJoin"](builder.table(topics.right), joiner);
}

function joinedValue(kind: JoinKind, key: string, { left, right }: Pair): string | null {
  const exists = { join: left && right, leftJoin: left, outerJoin: left ?? right }[kind];
  return exists ? joiner(left?.value, right?.value, key) : null;
}

/** Returns each table update with the rows of its key before and after. */
function updatesOf(list: readonly Required<Input>[]) {
  const rows = new Map<string, Pair>();
  return list.flatMap((input) => {
    const { key, side, value } = input;
    if (key === null) return [];
    const before = rows.get(key) ?? {};
    const after: Pair = { ...before, [side]: value === null ? undefined : input };
    rows.set(key, after);
    const partner = after[side === "left" ? "right" : "left"];
    return { input, key, before, after, partner };
  });
}

for (const kind of ["join", "leftJoin", "outerJoin"] as const) {
  test(`${kind} of two tables forwards each change with its old value and newest timestamp`, async () => {
    const property = fc.property(inputs, (list) => {
      const topology = new DrivenTopology((builder) => {
        const table = joinedTables(builder, kind);
        table.toStream().to(output);
        captureChanges(table, String);
      }, NO_CACHE);
      for (const { input, key, before, after, partner } of updatesOf(list)) {
        const [old, value] = [before, after].map((pair) => joinedValue(kind, key, pair));
        const timestamp = Math.max(input.timestamp, partner?.timestamp ?? 0);
        const isChange = (old ?? value) !== null;
        assert.deepEqual(
          topology.pipe(input).changes(),
          isChange ? [`${key}: ${old} > ${value} @${timestamp}`] : [],
        );
        // As in Java, a redundant tombstone is forwarded if the other table has the key.
        assert.deepEqual(
          topology.results(),
          isChange || partner ? [`${key}: ${value} @${timestamp}`] : [],
        );
      }
    });
    await fc.assert(property, runs);
  });

  test(`a lookup in the ${kind} of two tables returns the joined row and its timestamp`, async () => {
    const probes = { ...output, name: "probes" };
    const property = fc.property(inputs, (list) => {
      const topology = new DrivenTopology((builder) => {
        const table = joinedTables(builder, kind);
        const found = builder.table(probes).join(table, (_probe, row) => row);
        found.toStream().to(output);
      });
      for (const { input, key, after } of updatesOf(list)) {
        topology.pipe(input).results();
        topology.driver.inputTopic(probes).pipeInput(key, "?", 0);
        const value = joinedValue(kind, key, after);
        const timestamp = Math.max(after.left?.timestamp ?? 0, after.right?.timestamp ?? 0);
        assert.deepEqual(topology.results(), value ? [`${key}: ${value} @${timestamp}`] : []);
      }
    });
    await fc.assert(property, { numRuns: 4 });
  });
}

for (const kind of ["join", "leftJoin"] as const) {
  test(`${kind} of a stream with a table uses the current row and the record's timestamp`, async () => {
    const property = fc.property(inputs, (list) => {
      const topology = new DrivenTopology((builder) => {
        const stream = builder.stream(topics.left);
        stream[kind as "leftJoin"](builder.table(topics.right), joiner).to(output);
      });
      const rows = new Map<string | null, string | null>();
      for (const input of list) {
        const { side, key, value, timestamp } = input;
        const { droppedCount } = topology;
        const results = topology.pipe(input).results();
        if (side === "right") {
          if (key !== null) rows.set(key, value);
          continue;
        }
        const isValid = value !== null && (key !== null || kind === "leftJoin");
        const isJoined = isValid && (kind === "leftJoin" || Boolean(rows.get(key)));
        const joined = `${key}: ${joiner(value, rows.get(key), key)} @${timestamp}`;
        assert.deepEqual(results, isJoined ? [joined] : []);
        assert.equal(topology.droppedCount - droppedCount, isValid ? 0 : 1);
      }
    });
    await fc.assert(property, runs);
  });
}

test("a left join without a right row keeps the left row's timestamp, even if it is 0", () => {
  const topology = new DrivenTopology((builder) =>
    joinedTables(builder, "leftJoin").toStream().to(output),
  );
  assert.deepEqual(topology.pipe(...at(0)).results(), ["k: k,a, @0"]);
});
