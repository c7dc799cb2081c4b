/** The result of loading one log. The broker logs a summary of all reports. */
export interface RecoveryReport {
  readonly wasClean: boolean;
  readonly segmentsVerified: number;
  readonly bytesVerified: number;
  /** Bytes that were truncated because they were not complete, valid batches. */
  readonly bytesTruncated: number;
  /** The first truncated offset, or undefined if nothing was truncated. */
  readonly truncatedFrom: number | undefined;
  /** The number of non-empty segments after `truncatedFrom`, which were moved out of the log. */
  readonly segmentsSetAside: number;
  /** The end offset of the remaining records, if the log was continued at `endOffsetMin`. */
  readonly skippedFrom: number | undefined;
  readonly indexesRebuilt: number;
  /**
   * Names of the `.deleted`, `.cleaned` and `.swap` files and orphaned indexes that were cleaned
   * up.
   */
  readonly leftovers: readonly string[];
  readonly elapsedMs: number;
}

/** Formats a report as a log message. Returns undefined if recovery did nothing. */
export function describeRecovery(name: string, report: RecoveryReport): string | undefined {
  const parts: string[] = [];
  if (report.segmentsVerified > 0) {
    parts.push(`${report.segmentsVerified} segment(s), ${report.bytesVerified} bytes verified`);
  }
  if (report.bytesTruncated > 0) {
    parts.push(`${report.bytesTruncated} bytes truncated from offset ${report.truncatedFrom}`);
  }
  if (report.segmentsSetAside > 0) {
    parts.push(
      `${report.segmentsSetAside} segment(s) after offset ${report.truncatedFrom} set aside`,
    );
  }
  if (report.indexesRebuilt > 0)
    parts.push(`indexes of ${report.indexesRebuilt} segment(s) rebuilt`);
  if (report.leftovers.length > 0) parts.push(`leftovers tidied: ${report.leftovers.join(", ")}`);
  if (parts.length === 0) return undefined;
  return `${name}: opened after ${report.wasClean ? "a clean" : "an unclean"} stop: ${parts.join("; ")}.`;
}

/**
 * Formats one log message that summarizes all logs after an unclean shutdown. `savedCount` is the
 * number of segments that were set aside, including those of damaged logs.
 */
export function describeRecoveries(reports: readonly RecoveryReport[], savedCount = 0): string {
  const sum = (valueOf: (report: RecoveryReport) => number): number =>
    reports.reduce((total, report) => total + valueOf(report), 0);
  const truncatedCount = reports.filter(({ bytesTruncated }) => bytesTruncated > 0).length;

  const sentences: string[] = [];
  if (truncatedCount > 0) {
    sentences.push(
      `Truncated ${sum((report) => report.bytesTruncated)} bytes of incomplete batches from ` +
        `the end of ${truncatedCount} log(s).`,
    );
  }
  if (savedCount > 0) sentences.push(`Set aside ${savedCount} segment(s) in the data directory.`);

  return (
    `Recovered from an unclean shutdown: checked ${reports.length} log(s) and verified ` +
    `${sum((report) => report.bytesVerified)} bytes. ${sentences.join(" ") || "No data was truncated."}`
  );
}
