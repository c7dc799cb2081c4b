/** A violation that must be fixed before merging. */
export interface Finding {
  readonly file: string;
  /** 1-based. Omitted if the finding applies to the whole file. */
  readonly line?: number;
  /** Describes the violation and how to fix it. */
  readonly message: string;
}

/** Formats a finding as `path:line: message`, which terminals and editors turn into a link. */
export function formatFinding(finding: Finding): string {
  const location = finding.line === undefined ? finding.file : `${finding.file}:${finding.line}`;
  return `${location}: ${finding.message}`;
}
