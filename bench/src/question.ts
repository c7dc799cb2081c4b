import type { Report } from "./measure/report.ts";

/** One thing to find out by measuring. */
export interface Question {
  /** The name on the command line and in the results page. */
  readonly name: string;
  readonly about: string;
  /** The default number of rounds, if it is not 3. */
  readonly rounds?: number;
  /** Whether `--quick` selects a shorter run. */
  readonly hasQuickForm?: boolean;
  ask(report: Report, options: QuestionOptions): Promise<void>;
}

export interface QuestionOptions {
  /** How often everything is measured; medians and spread are over these. */
  readonly rounds: number;
  readonly isQuick: boolean;
}
