import assert from "node:assert/strict";

/** How to compare a command's output with the page. Without one, the output must be identical. */
export interface Expectation {
  readonly exitCode?: number;
  /** Matches the logged warnings and errors that the page leaves out. */
  readonly warning?: RegExp;
  /** Removes the parts of an output that vary from run to run. */
  readonly shapeOf?: (output: string) => string;
  /** Asserts the conclusion that the page draws. It receives the shown and the printed output. */
  readonly checkConclusion?: (output: string) => void;
}

/** The expectations of "Kafka by experiment", each under a part of its command. */
export const expectations: Readonly<Record<string, Expectation>> = {
  "topic describe orders": { shapeOf: withoutTopicId },
  "topic alter orders --partitions 2": { exitCode: 1 },
  "consume orders --from-beginning --exit-at-end": { shapeOf: withBobLast },
  "node retry.mts": {
    warning: /WARN listener: .* will be retried/,
    shapeOf: sortedLines,
    checkConclusion(output) {
      assertOrder(output, ["ann 1: attempt 1", "ann 3", "eve 4", "ann 1: attempt 3"]);
      assertOrder(output, ["ann 1: attempt 1", "ann 1: attempt 2", "ann 1: attempt 3"]);
    },
  },
  "node hold.mts": { warning: /ERROR listener: .*not paid in time/ },
  // The first record of either partition.
  "--max-messages 1": { shapeOf: (output) => output.replace(/^[12]\n$/, "first") },
  "naru lag": {
    shapeOf: (output) =>
      output
        .replace(/(?<=^billing: )\w+|(?<=\n)The group has no members.*/g, "...")
        .replace(/(?<=waiting: )[^,]+/, "...")
        .replaceAll(/^(orders +\d) +\d +(\d) +\d .*/gm, "$1 $2")
        .replaceAll(/ +/g, " "),
    checkConclusion(output) {
      const lags = [...output.matchAll(/^orders +\d +(\d) +(\d) +(\d)/gm)].map((row) => {
        const [committed, end, lag] = row.slice(1).map(Number);
        assert.equal(lag, end! - committed!, output);
        return lag;
      });
      assert.equal(lags[0]! + lags[1]! + lags[2]!, 3, output);
    },
  },
  "--report --key-separator": { shapeOf: withoutCloseReason },
  "--partitioner roundRobin": { shapeOf: withoutPartitions },
  "--partitioner sticky": { shapeOf: withoutPartitions },
  "--partitioner random": {
    shapeOf: (output) => output.replace(/ in .*/s, ""),
    checkConclusion(output) {
      const batches = [...output.matchAll(/^batch \d +partition [012] +\[(.*)\]$/gm)];
      assert.match(output, new RegExp(`^6 records in ${batches.length} batch`));
      assert.equal(
        batches
          .flatMap((batch) => batch[1]!.split(" "))
          .sort()
          .join(""),
        "123456",
      );
    },
  },
  "--partition 1": { shapeOf: withoutCloseReason },
  "simulate partitioner.class": {
    checkConclusion: (output) => assertRising(figures(output, "batches per second").reverse()),
  },
  "--partitioner uniformSticky": {
    // A record takes one more byte if its timestamp is 64 ms or more after its batch's.
    shapeOf: (output) => withoutPartitions(output).replace(/9\d %/, "%"),
    checkConclusion: (output) => assert.equal(new Set(output.match(/partition \d/g)).size, 2),
  },
  "topic describe views": {
    shapeOf: withoutTopicId,
    checkConclusion: (output) => assert.match(output, / 9\d\d$/m),
  },
  "simulate throughput": {
    checkConclusion(output) {
      const [defaults, throughput, latency, durability, availability] = [0, 1, 2, 3, 4];
      const cells = (label: string, ...columns: number[]): number[] =>
        columns.map((column) => figures(output, label)[column]!);

      assertRising(cells("batches per second", throughput, defaults, latency));
      assertRising(cells("median latency in ms", latency, defaults, throughput));
      assertRising(cells("seconds without a write", availability, durability, defaults));
      assertRising(cells("seconds of records lost", durability, availability));
      assert.deepEqual(cells("seconds of records lost", durability), [0]);
    },
  },
  "simulate partitions": {
    checkConclusion(output) {
      assertRising(figures(output, "batches per second"));
      assertRising(figures(output, "median latency in ms"));
      const outages = figures(output, "seconds without a write");
      assert.ok(Math.max(...outages) - Math.min(...outages) < 1, output);
    },
  },
  "simulate session.timeout.ms": {
    checkConclusion: (output) => assertRising(figures(output, "seconds without a read").reverse()),
  },
  "simulate max.poll.records": {
    checkConclusion: (output) => assert.match(output, /commit +fails +succeeds/),
  },
};

function withoutTopicId(output: string): string {
  return output.replace(/\(id [\w-]{22}\)/, "");
}

/** On a busy machine, `linger.ms` can pass before the producer reaches the end of its input. */
function withoutCloseReason(output: string): string {
  return output.replace(/closed by (?:(?:flush|linger|full)(?: \(\d\))?, )+/, "");
}

function withoutPartitions(output: string): string {
  return withoutCloseReason(output).replaceAll(/partition [012]/g, "partition");
}

function sortedLines(output: string): string {
  return output.split("\n").sort().join("\n");
}

/** Bob's order is the only record of its partition, so its line can be anywhere. */
function withBobLast(output: string): string {
  const isBob = (line: string): number => Number(line.includes("bob"));
  return output
    .split("\n")
    .sort((a, b) => isBob(a) - isBob(b))
    .join("\n");
}

/** Returns the numbers in a row of `naru lab simulate`. */
function figures(output: string, label: string): number[] {
  return new RegExp(`${label} +(.*)`).exec(output)![1]!.split(/ +/).map(Number);
}

function assertOrder(output: string, texts: readonly string[]): void {
  assertRising([-1, ...texts.map((text) => output.indexOf(text))], output);
}

function assertRising(values: readonly number[], context = values.join(", ")): void {
  const isRising = values.slice(1).every((value, index) => value > values[index]!);
  assert.ok(isRising, `The page's conclusion does not hold for:\n${context}`);
}
