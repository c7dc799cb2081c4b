import { maySkip } from "../runner/allowed-skips.ts";

/** The totals of one `npm run report-card` command. */
export class Tally {
  passed = 0;
  skipped = 0;
  /** One sentence for each result that fails the command. */
  readonly regressions: string[] = [];

  /**
   * Records a suite with a missing prerequisite. In CI, that is a failure unless the skip is
   * allowed.
   */
  skip(suite: string, reason: string, env: NodeJS.ProcessEnv = process.env): void {
    if (maySkip(reason, env)) this.skipped += 1;
    else this.regressions.push(`${suite}: cannot be skipped with CI=true: ${reason}`);
  }

  get exitCode(): number {
    return this.regressions.length === 0 && this.passed + this.skipped > 0 ? 0 : 1;
  }
}
