import type { BatchReport, TopicReport } from "@naru/client";

/** Maximum number of batches that are listed individually. */
const SHOWN_COUNT_MAX = 20;
const BAR_CHARACTERS = 40;

/**
 * Formats the --report output: one line per batch if there are few batches, and otherwise a bar
 * chart of records per partition.
 */
export function batchReport(report: TopicReport): string[] {
  const lines = [summary(report)];
  if (report.batches <= SHOWN_COUNT_MAX) {
    return [...lines, ...report.lastBatches.map((batch, index) => batchLine(batch, index + 1))];
  }
  const maxRecords = Math.max(...report.partitions.map(({ records }) => records));
  const width = String(report.partitions.at(-1)?.partition ?? 0).length;
  for (const { partition, records, batches } of report.partitions) {
    const bar = "█".repeat(Math.max(1, Math.round((records / maxRecords) * BAR_CHARACTERS)));
    const name = String(partition).padStart(width);
    lines.push(`partition ${name}  ${bar.padEnd(BAR_CHARACTERS)}  ${records} in ${batches}`);
  }
  return lines;
}

function summary({ records, batches, partitions }: TopicReport): string {
  const recordsPerBatch = Math.round((records / Math.max(1, batches)) * 10) / 10;
  const reasons = new Map<string, number>();
  for (const { closedBy } of partitions) {
    for (const [reason, count] of Object.entries(closedBy)) {
      reasons.set(reason, (reasons.get(reason) ?? 0) + count);
    }
  }
  const sorted = [...reasons].toSorted(([, a], [, b]) => b - a);
  const closeReasonText =
    sorted.length === 1
      ? `closed by ${sorted[0]![0]}`
      : `closed by ${sorted.map(([reason, count]) => `${reason} (${count})`).join(", ")}`;
  const maxFill = Math.max(0, ...partitions.map(({ fill }) => fill));
  const fill =
    maxFill < 0.01 ? "each under 1 %" : `on average up to ${Math.round(maxFill * 100)} %`;
  const countsText = `${count(records, "record")} in ${count(batches, "batch", "batches")}`;
  return `${countsText}, ${recordsPerBatch} per batch, ${closeReasonText}, ${fill} of batch.size`;
}

function batchLine({ partition, records, firstRecords }: BatchReport, number: number): string {
  const ellipsis = records > firstRecords.length ? " ..." : "";
  return `batch ${number}  partition ${partition}  [${firstRecords.join(" ")}${ellipsis}]`;
}

function count(amount: number, singular: string, plural = `${singular}s`): string {
  return `${amount} ${amount === 1 ? singular : plural}`;
}
