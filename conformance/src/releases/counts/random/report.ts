import { inspect } from "node:util";
import { RATIO_MAX } from "../loads/figures.ts";
import type { Load } from "../loads/load.ts";
import { utilizationOf } from "../loads/utilization.ts";
import { SEEDS, type Comparison } from "./compare-load.ts";

/** The comparison of a random load. */
export interface LoadResult extends Comparison {
  readonly number: number;
  readonly load: Load;
}

/** Returns the loads with findings, worst first, and those that the base could not run. */
export function reportOf(results: readonly LoadResult[]): string {
  const sorted = results.toSorted((a, b) => a.number - b.number);
  const listed = sorted
    .filter(({ findings }) => findings.length > 0)
    .toSorted((a, b) => b.findings[0]!.ratio - a.findings[0]!.ratio);

  const unmatched = sorted.filter(({ baseFailure }) => baseFailure !== undefined);
  const byFailure = Map.groupBy(unmatched, ({ baseFailure }) => oneLine(baseFailure!));
  const unmatchedTexts = [...byFailure].map(
    ([failure, group]) =>
      `The base could not run these loads: ${group.map(({ number }) => number).join(", ")}\n` +
      `  ${failure}`,
  );

  const summary =
    `${listed.length} of ${results.length} loads are over ${RATIO_MAX} times worse, break a rule ` +
    `or fail, on each of ${SEEDS.length} seeds. ${unmatched.length} loads had no baseline.`;
  return [...listed.map(describeResult), ...unmatchedTexts, summary].join("\n\n");
}

/** Returns a load's number and settings, on a few lines. */
export function describeLoad(number: number, load: Load): string {
  const { topics, options, handler, valueBytes, inputMs, sendIntervalMs, ...faults } = load;
  const parts = {
    options,
    topics,
    input: { valueBytes, inputMs, sendIntervalMs },
    handler,
    faults,
  };
  const format = { depth: Infinity, breakLength: Infinity, compact: true };

  return [
    `Load ${number} needs ${Math.round(100 * utilizationOf(load))}% of the capacity`,
    ...Object.entries(parts).map(([name, part]) => `  ${name.padEnd(8)} ${inspect(part, format)}`),
  ].join("\n");
}

function describeResult({ number, load, findings }: LoadResult): string {
  const lines = findings.map(({ name, ratio, details }) =>
    Number.isFinite(ratio)
      ? `  WORSE    ${name} x${ratio.toFixed(1)}: ${details.join(", ")}`
      : `  FAILED   ${name}: ${oneLine(details[0]!)}`,
  );
  return [describeLoad(number, load), ...lines].join("\n");
}

function oneLine(text: string): string {
  return text.replaceAll(/\s+/g, " ");
}
