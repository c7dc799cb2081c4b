/** Statistics of one compaction pass. */
export interface CleaningReport {
  /** The first dirty offset before the pass. */
  readonly startOffset: number;
  /** The first dirty offset after the pass. Below it, each key has at most one record. */
  readonly endOffset: number;
  readonly segmentsBefore: number;
  readonly segmentsAfter: number;
  readonly bytesBefore: number;
  readonly bytesAfter: number;
  readonly recordsBefore: number;
  readonly recordsAfter: number;
  /** The number of removed records without a key. They predate the compact policy. */
  readonly keylessCount: number;
  readonly keys: number;
  readonly elapsedMs: number;
}

/** Formats a report as a log message. */
export function describeCleaning(name: string, report: CleaningReport): string {
  const { recordsBefore, recordsAfter, keys, startOffset, endOffset, elapsedMs } = report;
  return (
    `${name}: compacted offsets ${startOffset} to ${endOffset} in ${Math.round(elapsedMs)} ` +
    `ms; kept ${recordsAfter} of ${recordsBefore} records (${keys} dirty keys), ` +
    `${report.bytesAfter} of ${report.bytesBefore} bytes, ${report.segmentsAfter} of ` +
    `${report.segmentsBefore} segments.`
  );
}
