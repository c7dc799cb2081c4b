import { kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { describeLayout } from "./arranged-brokers.ts";
import type { ThirdPartySuite } from "./third-party-suite.ts";
import { type ClientResult, otherBrokers } from "./other-brokers.ts";
import { type Dated, readResult, manualResults } from "./results.ts";
import { thirdPartySuites } from "./suites/all.ts";
import { programs } from "./suites/programs.ts";
import { reportedBugs } from "./suites/reported-bugs.ts";
import { registryClients } from "./suites/schema-registry.ts";
import { shareConsumers } from "./suites/share-consumers.ts";
import type { Verdicts } from "./verdicts.ts";

export const PAGE = "docs/reference/report-card.md";

/** A suite with its result. */
interface Row
  extends
    Pick<ThirdPartySuite, "title" | "version" | "source" | "leftOut" | "reasons">,
    Omit<Dated<Verdicts>, "passed" | "skipped"> {
  readonly arrangement: string;
  readonly passedCount: number;
  readonly skippedCount: number;
}

const MANUAL_SOURCE = "its repository and were run manually because no package contains them";

/** Renders the report card page from the committed results. */
export function reportCardPage(): string {
  const rows: Row[] = [
    ...thirdPartySuites.flatMap((suite) => rowOf(suite) ?? []),
    ...manualResults<Row>().map((row) => ({ ...row, source: MANUAL_SOURCE })),
  ];
  const sum = (count: (row: Row) => number): string =>
    rows.reduce((all, row) => all + count(row), 0).toLocaleString("en");
  const failedCount = sum((row) => row.failedOnNaruAlone.length);
  return `# Compatibility report card

<!-- Written by \`npm run report-card\` from conformance/report-card/results. -->

**${failedCount} of ${sum(runCount)} tests from other projects fail only on Naru.**

Each project's own test suite runs against Naru's broker. A failed test is rerun by itself on new
brokers. If it then passes, it is *flaky*. If it fails again, it runs on Apache Kafka
${kafkaVersion} with the same \`server.properties\`. A failure on both is attributed to
the test or its environment. Subtests are counted individually. Files that never use a broker are
not run, but other such tests count.
In the repository, \`conformance/README.md\` explains how to run it.

${table(
  [
    "suite",
    "version",
    "setup",
    "date",
    "**failed only on Naru**",
    "run",
    "passed",
    "flaky",
    "failed on both",
    "skipped",
  ],
  rows.map((row) => [
    row.title,
    row.version,
    row.arrangement,
    row.source === MANUAL_SOURCE ? `${row.date}, manual run` : row.date,
    `**${row.failedOnNaruAlone.length}**`,
    runCount(row),
    row.passedCount,
    row.wavering.length,
    row.failedOnBoth.length,
    row.skippedCount,
  ]),
)}

${rows.map(details).join("\n")}
KafkaJS's tests with \`@naru/kafkajs\` in KafkaJS's place are reported on
[a separate page](kafkajs-suite.md).

${ownScenarios()}`;
}

function ownScenarios(): string {
  return `## Applications and frameworks

${ownCases(programs, "program")}

${ownCases(registryClients, "schema registry client")}

## Share consumers

\`npm run conformance -- --suite share-clients --target apache-kafka\` runs the same checks on
Apache Kafka. franz-go's share group tests are part of its rows above.

${ownCases(shareConsumers, "check")}

## Public bug reports

Bugs reported against other brokers and clients in issues and pull requests, each replayed as a
test on Naru. These tests are part of \`npm run conformance\`.

${ownCases(reportedBugs, "expected behavior (bug report)")}

## Our client on other brokers

The scenarios of \`@naru/client\` (producer, consumer, transactions, admin) that pass on Naru,
run against other brokers.

${clientTable()}
`;
}

function rowOf(suite: ThirdPartySuite): Row | undefined {
  const result = readResult<Verdicts>(suite.name);
  if (result === undefined) return undefined;
  const counts = { passedCount: result.passed.length, skippedCount: result.skipped.length };
  return { ...suite, ...result, ...counts, arrangement: describeLayout(suite.arrangement) };
}

function runCount({ passedCount, wavering, failedOnBoth, failedOnNaruAlone }: Row): number {
  return passedCount + wavering.length + failedOnBoth.length + failedOnNaruAlone.length;
}

function details(row: Row): string {
  const labeledList = (label: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${label}: ${names.map((name) => `\`${name}\``).join(", ")}.`];
  const points = [
    ...[...byReason(row.failedOnNaruAlone, row.reasons)].map(
      ([reason, names]) => `${labeledList("**Failed only on Naru**", names)[0]} ${reason}`,
    ),
    ...labeledList("Flaky", row.wavering),
    ...labeledList("Failed on both", row.failedOnBoth),
    ...row.leftOut.map((sentence) => `Not covered: ${sentence}`),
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

/** Renders a table that lists every case of one of Naru's own suites. */
function ownCases(suite: ThirdPartySuite, heading: string): string {
  const result = readResult<Verdicts>(suite.name);
  if (result === undefined) return "Not run yet.";
  const outcomes = {
    "**failed only on Naru**": result.failedOnNaruAlone,
    "failed on both": result.failedOnBoth,
    flaky: result.wavering,
    passed: result.passed,
  };
  return table(
    [heading, `on Naru, ${result.date}`],
    Object.entries(outcomes).flatMap(([status, names]) => names.map((name) => [name, status])),
  );
}

function clientTable(): string {
  return table(
    ["broker", "date", "passed", "failed", "why"],
    otherBrokers.flatMap(({ name, title, reasons }) => {
      const result = readResult<ClientResult>(name);
      if (result === undefined) return [];
      const reasonLines = [...byReason(result.failed, reasons)].map(
        ([reason, names]) => `${reason} (${names.length})`,
      );
      const flakyNotes = (result.wavering ?? []).map((scenario) => `Flaky: "${scenario}".`);
      const notes = [...reasonLines, ...flakyNotes].join(" ");
      return [[title, result.date, result.passed, result.failed.length, notes]];
    }),
  );
}

function table(
  headers: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): string {
  const line = (cells: readonly (string | number)[]): string => `| ${cells.join(" | ")} |`;
  return [line(headers), `|${"---|".repeat(headers.length)}`, ...rows.map(line)].join("\n");
}
