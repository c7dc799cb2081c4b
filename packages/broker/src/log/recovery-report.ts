/** The result of loading one log. The broker logs a summary of all reports. */
export interface RecoveryReport {
  readonly wasClean: boolean;
  readonly segmentsVerified: number;
  readonly bytesVerified: number;
  /** Bytes that were truncated because they were not complete, valid batches. */
  readonly bytesTruncated: number;
  /** The first truncated offset, or undefined if nothing was truncated. */
  readonly truncatedFrom: number | undefined;
  /** The number of segments after the corruption, which were deleted. */
  readonly segmentsRemoved: number;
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
  if (report.segmentsRemoved > 0) {
    parts.push(`${report.segmentsRemoved} segment(s) after offset ${report.truncatedFrom} removed`);
  }
  if (report.indexesRebuilt > 0)
    parts.push(`indexes of ${report.indexesRebuilt} segment(s) rebuilt`);
  if (report.leftovers.length > 0) parts.push(`leftovers tidied: ${report.leftovers.join(", ")}`);
  if (parts.length === 0) return undefined;
  return `${name}: opened after ${report.wasClean ? "a clean" : "an unclean"} stop: ${parts.join("; ")}.`;
}

/** Formats one log message that summarizes all logs after an unclean shutdown. */
export function describeRecoveries(reports: readonly RecoveryReport[]): string {
  const sum = (valueOf: (report: RecoveryReport) => number): number =>
    reports.reduce((total, report) => total + valueOf(report), 0);
  const cut = reports.filter(({ bytesTruncated }) => bytesTruncated > 0).length;
  const found =
    cut === 0
      ? "No data was truncated."
      : `Truncated ${sum((report) => report.bytesTruncated)} bytes of incomplete batches from ` +
        `the end of ${cut} log(s).`;
  return (
    `Recovered from an unclean shutdown: checked ${reports.length} log(s) and verified ` +
    `${sum((report) => report.bytesVerified)} bytes. ${found}`
  );
}
