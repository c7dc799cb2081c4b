/** One table of the page. */
export interface Section {
  readonly title: string;
  /** The arguments of the `npm run bench` command that measures it. */
  readonly run: string;
  readonly description: string;
  /** The first column is Naru with its defaults. */
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  /** The value at which a measurement is abandoned. The page shows it as a lower bound. */
  readonly limit?: number;
  /** Whether each cell is the value of one run. Such a table has no control and no verdicts. */
  readonly isSingleRun?: true;
}

export interface Column {
  readonly heading: string;
  /** The contestant's name in the benchmark's report. */
  readonly contestant: string;
  /** Whether the column is a baseline or another way to use Naru, and so not a peer. */
  readonly isVariant?: true;
}

export interface Row {
  readonly label: string;
  /** The measurement's name in the benchmark's report. */
  readonly measurement: string;
  /** Omitted in a section without verdicts. */
  readonly better?: "higher" | "lower";
}
