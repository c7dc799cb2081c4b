import { kafkaVersion } from "../kafka/installation.ts";
import { describeArrangement } from "./arranged-brokers.ts";
import type { ForeignSuite } from "./foreign-suite.ts";
import { type ClientResult, otherBrokers } from "./other-brokers.ts";
import { type Dated, readResult, resultsByHand } from "./results.ts";
import { foreignSuites } from "./suites/all.ts";
import { programs } from "./suites/programs.ts";
import { reportedBugs } from "./suites/reported-bugs.ts";
import type { Verdicts } from "./verdicts.ts";

export const PAGE = "docs/reference/report-card.md";

/** A suite with its result. */
interface Row
  extends
    Pick<ForeignSuite, "title" | "version" | "source" | "leftOut" | "reasons">,
    Omit<Dated<Verdicts>, "passed" | "skipped"> {
  readonly arrangement: string;
  readonly passedCount: number;
  readonly skippedCount: number;
}

const BY_HAND = "its repository, and were run by hand: no package holds them";

/** The page, from the committed results. */
export function reportCardPage(): string {
  const rows: Row[] = [
    ...foreignSuites.flatMap((suite) => rowOf(suite) ?? []),
    ...resultsByHand<Row>().map((row) => ({ ...row, source: BY_HAND })),
  ];
  const sum = (count: (row: Row) => number): string =>
    rows.reduce((all, row) => all + count(row), 0).toLocaleString("en");
  const failedCount = sum((row) => row.failedOnNaruAlone.length);
  return `# The report card

<!-- Written by \`npm run report-card\` from conformance/report-card/results. -->

**${failedCount} of ${sum(runCount)} tests of other projects fail on Naru alone.**

Each suite is a project's own, run against Naru's broker. A test that fails runs again alone on new
brokers; if it passes there, it *wavers*. If it fails again, it runs on Apache Kafka ${kafkaVersion}
with the same \`server.properties\`: what fails on both is a fault of the test or its surroundings.
Subtests count singly. Files of tests that never reach a broker are not run; tests without a broker
in the other files count. [How to run it](../../conformance/README.md#the-report-card).

${table(
  [
    "suite",
    "version",
    "arrangement",
    "date",
    "**failed on Naru alone**",
    "run",
    "passed",
    "wavered",
    "failed on both",
    "skipped",
  ],
  rows.map((row) => [
    row.title,
    row.version,
    row.arrangement,
    row.source === BY_HAND ? `${row.date}, by hand` : row.date,
    `**${row.failedOnNaruAlone.length}**`,
    runCount(row),
    row.passedCount,
    row.wavering.length,
    row.failedOnBoth.length,
    row.skippedCount,
  ]),
)}

${rows.map(details).join("\n")}
KafkaJS's tests with \`@naru/kafkajs\` in KafkaJS's place have
[a page of their own](kafkajs-suite.md).

## Whole programs

${ownCases(programs, "program")}

## Public bug reports

Faults that people have reported of other brokers and clients, in issues and pull requests, each
replayed on Naru. All of them are tests of \`npm run conformance\`.

${ownCases(reportedBugs, "behaviour, and its report")}

## Our client on other brokers

The scenarios of \`@naru/client\` (producer, consumer, transactions, admin) that it passes on Naru.

${clientTable()}
`;
}

function rowOf(suite: ForeignSuite): Row | undefined {
  const result = readResult<Verdicts>(suite.name);
  if (result === undefined) return undefined;
  const counts = { passedCount: result.passed.length, skippedCount: result.skipped.length };
  return { ...suite, ...result, ...counts, arrangement: describeArrangement(suite.arrangement) };
}

function runCount({ passedCount, wavering, failedOnBoth, failedOnNaruAlone }: Row): number {
  return passedCount + wavering.length + failedOnBoth.length + failedOnNaruAlone.length;
}

function details(row: Row): string {
  const listed = (label: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${label}: ${names.map((name) => `\`${name}\``).join(", ")}.`];
  const points = [
    ...[...byReason(row.failedOnNaruAlone, row.reasons)].map(
      ([reason, names]) => `${listed("**Failed on Naru alone**", names)[0]} ${reason}`,
    ),
    ...listed("Wavered", row.wavering),
    ...listed("Failed on both", row.failedOnBoth),
    ...row.leftOut.map((sentence) => `Left out: ${sentence}`),
  ];
  return `### ${row.title}, ${row.arrangement}

The tests come from ${row.source}.
${points.length === 0 ? "" : "\n"}${points.map((point) => `- ${point}\n`).join("")}`;
}

function byReason(names: readonly string[], reasons: Row["reasons"] = {}) {
  const reasonOf = (name: string): string =>
    Object.entries(reasons).find(([part]) => name.includes(part))?.[1] ??
    "The reason is not known yet.";
  return Map.groupBy(names, reasonOf);
}

/** Scenarios of our own are named one by one. */
function ownCases(suite: ForeignSuite, heading: string): string {
  const result = readResult<Verdicts>(suite.name);
  if (result === undefined) return "Not run yet.";
  const outcomes = {
    "**failed on Naru alone**": result.failedOnNaruAlone,
    "failed on both": result.failedOnBoth,
    wavered: result.wavering,
    passed: result.passed,
  };
  return table(
    [heading, `on Naru, ${result.date}`],
    Object.entries(outcomes).flatMap(([word, names]) => names.map((name) => [name, word])),
  );
}

function clientTable(): string {
  return table(
    ["broker", "date", "passed", "failed", "why"],
    otherBrokers.flatMap(({ name, title, reasons }) => {
      const result = readResult<ClientResult>(name);
      if (result === undefined) return [];
      const why = [...byReason(result.failed, reasons)].map(
        ([reason, names]) => `${reason} (${names.length})`,
      );
      const wavered = (result.wavering ?? []).map((scenario) => `Wavered: "${scenario}".`);
      const notes = [...why, ...wavered].join(" ");
      return [[title, result.date, result.passed, result.failed.length, notes]];
    }),
  );
}

function table(heads: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const line = (cells: readonly (string | number)[]): string => `| ${cells.join(" | ")} |`;
  return [line(heads), `|${"---|".repeat(heads.length)}`, ...rows.map(line)].join("\n");
}
