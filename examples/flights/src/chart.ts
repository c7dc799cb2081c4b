import type { Tally } from "./tally.ts";

const BAR_COLUMNS = 40;

/** Draws one bar per partition, with its share of the records and its most frequent key. */
export function chartOf(title: string, tally: Tally): string {
  const sizes = tally.partitions.map((_, partition) => tally.sizeOf(partition));
  const largest = Math.max(...sizes);
  const meanSize = tally.count / sizes.length;
  const rows = sizes.map((size, partition) => {
    const bar = "█".repeat(Math.round((size / largest) * BAR_COLUMNS)).padEnd(BAR_COLUMNS);
    const keys = [...tally.partitions[partition]!].toSorted(([, a], [, b]) => b - a);
    const [key, count] = keys[0] ?? ["-", 0];
    const share = ((size / tally.count) * 100).toFixed(1).padStart(4);
    return (
      `  ${partition} ${bar} ${formatNumber(size).padStart(9)} ${share} %` +
      `  ${String(keys.length).padStart(3)} airports, most from ${key} (${formatNumber(count)})`
    );
  });
  const skew = ((largest / meanSize) * 100 - 100).toFixed(0);
  return `${title}\n${rows.join("\n")}\n  The fullest partition has ${skew} % more than an even share.`;
}

function formatNumber(value: number): string {
  return value.toLocaleString("en-US");
}
