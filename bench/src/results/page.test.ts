import assert from "node:assert/strict";
import { test } from "node:test";
import { CONTROL } from "../measure/report.ts";
import { failover } from "./failover-section.ts";
import { resultsPage } from "./page.ts";
import type { Results } from "./results.ts";
import type { Section } from "./section.ts";
import { keyed, sections, startup } from "./sections.ts";
import { streamsCorrectness } from "./streams-correctness-section.ts";

/** Returns results in which every figure is 100, except in the first row of `changed`. */
function resultsWith(changed: Section, figures: object): Results {
  const runs: Record<string, Record<string, object>> = {};
  for (const { run, rows, columns } of sections) {
    const equal = Object.fromEntries(columns.map((each) => [each.contestant, [100, 100, 100]]));
    for (const { measurement } of rows)
      (runs[run] ??= {})[measurement] = { ...equal, [CONTROL]: [100, 100, 100] };
  }
  runs[changed.run]![changed.rows[0]!.measurement] = {
    [CONTROL]: Reflect.get(figures, "Naru"),
    ...figures,
  };
  return { commit: "abc", date: "2026-01-01", machine: "2 cores", peers: "Kafka", runs } as Results;
}

function firstRow(section: Section, figures: object): string | undefined {
  const lines = resultsPage(resultsWith(section, figures)).split("\n");
  return lines.find((line) => line.includes(section.rows[0]!.label));
}

test("a lower time is a win, shown with its range and its factor", () => {
  assert.equal(
    firstRow(startup, { Naru: [200, 150, 250], Kafka: [6_000, 5_000, 7_000] }),
    "| First start, ms | 200 (150–250) | 200 (150–250) | 6,000 (5,000–7,000) | 30× better |",
  );
});

test("a row is a loss, in bold, if the best peer is ahead", () => {
  const figures = {
    Naru: [200, 200, 200],
    "Apache Kafka": [300, 300, 300],
    "Apache Kafka, flush.messages=1": [100, 100, 100],
  };
  assert.match(firstRow(keyed, figures)!, /^\| \*\*1 partition.* \*\*1\.5× worse\*\* \|$/);
});

test("Naru with other settings does not count as a peer", () => {
  const figures = {
    Naru: [200, 200, 200],
    "Naru, page cache": [900, 900, 900],
    "Apache Kafka": [100, 100, 100],
  };
  assert.match(firstRow(keyed, figures)!, / 2\.0× better \|$/);
});

test("a difference that the control could produce gets no verdict", () => {
  const verdict = (control: number[], Kafka: number[]) =>
    firstRow(startup, { Naru: [100, 90, 120], [CONTROL]: control, Kafka })!
      .split("|")
      .at(-2)!
      .trim();

  assert.equal(verdict([100, 90, 120], [109, 109, 109]), "similar");
  assert.equal(verdict([100, 90, 120], [91, 91, 91]), "similar");
  assert.equal(verdict([100, 90, 120], [150, 101, 160]), "1.5× better");
  assert.equal(verdict([100, 90, 120], [150, 100, 160]), "within noise");
  assert.equal(verdict([100, 90, 150], [150, 140, 160]), "within noise");
  assert.equal(verdict([100, 60, 120], [60, 60, 60]), "within noise");
  for (const peer of [71, 130])
    assert.equal(verdict([50, 50, 50], [peer, peer, peer]), "within noise");
  assert.equal(verdict([50, 50, 50], [212, 212, 212]), "2.1× better");
});

test("a figure at the section's limit is shown as a lower bound", () => {
  const naru = [10, 10, 10];
  const figures = { naru, [CONTROL]: naru, java: [30, 20, 60], kafkajs: [60, 60, 60] };
  assert.match(firstRow(failover, figures)!, / 30\.0 \(20\.0–over 60\) \| over 60 \| 3\.0× better/);
});

test("a single run shows exact values, without a control or a verdict", () => {
  const [naru, java, expected] = [8_000, 4_261, 8_000].map((count) => [count, count, count]);
  const row = firstRow(streamsCorrectness, { naru, java, expected });
  assert.equal(row, `| ${streamsCorrectness.rows[0]!.label} | 8,000 | 4,261 | 8,000 |`);
});

test("a row without a control is an error", () => {
  const figures = { Naru: [1, 1, 1], [CONTROL]: undefined, Kafka: [2, 2, 2] };
  assert.throws(() => firstRow(startup, figures), /'--only start' has no control for/);
});

test("a row without Naru's figure, or without any peer's, is an error", () => {
  for (const figures of [{ Naru: [1, 1, 1] }, { Kafka: [1, 1, 1] }])
    assert.throws(() => firstRow(startup, figures), /'--only start' has no comparison for/);
});

test("only a section that was saved separately names its own commit", () => {
  const results = resultsWith(keyed, { Naru: [1, 1, 1], "Apache Kafka": [1, 1, 1] });
  const separateRuns = { [keyed.run]: { ...results, commit: "def" } };
  const titles = resultsPage({ ...results, separateRuns })
    .split("\n## ")
    .filter((text) => text.includes("commit def"))
    .map((text) => text.split("\n")[0]);
  assert.deepEqual(titles, [keyed.title]);
});

test("a section whose command has never been saved is omitted", () => {
  const results = resultsWith(keyed, {});
  delete results.runs[keyed.run];
  assert.ok(!resultsPage(results).includes(keyed.title));
});

test("a column that has never been saved is omitted", () => {
  const results = resultsWith(keyed, { Naru: [1, 1, 1], "Apache Kafka": [1, 1, 1] });
  const { heading, contestant } = keyed.columns.find(({ isVariant }) => isVariant)!;
  const hasColumn = () =>
    resultsPage(results)
      .split(`## ${keyed.title}`)[1]!
      .split("\n## ")[0]!
      .includes(`| ${heading} |`);
  assert.ok(hasColumn());

  for (const figures of Object.values(results.runs[keyed.run]!)) delete figures[contestant];
  assert.ok(!hasColumn());
});

test("no measurement appears twice on the page", () => {
  const all = sections.flatMap(({ run, rows }) => rows.map((row) => `${run} ${row.measurement}`));
  assert.deepEqual(all, [...new Set(all)]);
});
