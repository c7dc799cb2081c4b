// Method: compares synthetic rounds, whose results are sampled around known values.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock, SimulatedRandom } from "@naru/runtime/simulated";
import type { TrialOutcome } from "../failures/trial.ts";
import type { Settings } from "../goals/settings.ts";
import { comparisonLines } from "../report/comparison-lines.ts";
import { reportPage } from "../report/report-page.ts";
import { indexes } from "../statistics.ts";
import { MB } from "../units.ts";
import { compare } from "./comparison.ts";
import { goalLineup } from "./candidates.ts";
import { planOf, type Plan } from "./plan.ts";
import { runPlan, type RunResults } from "./run-plan.ts";
import { rules, verdictOf } from "./verdict.ts";

const stage = { isSimulated: false, impossible: { "power cut": "no switch" } };

function planWith({ why = false, isQuick = false, name = "defaults" } = {}): Plan {
  const lineup = goalLineup(
    { name, changes: [], brokerObstacle: () => undefined },
    [["throughput"]],
    { why },
  );
  return planOf(lineup, { timeMs: 600_000, isQuick }, stage);
}

const throughputTurn = (megabytes: number) => ({
  bytesPerSecond: megabytes * MB,
  isLoadBound: false,
  isCutShort: false,
  loadCpuSecondsPerGb: 1,
  brokerCpuSecondsPerGb: undefined,
});
const latencyTurn = (p99Ms: number) => ({
  p50Ms: 1,
  p99Ms,
  maxMs: p99Ms,
  lateP99Ms: 0,
  isOverloaded: false,
});
const outcome = (lostSeconds: number): TrialOutcome => ({
  gapSeconds: 9,
  audit: { acknowledgedCount: 1, lostCount: 0, lostSeconds, doubledCount: 0, reorderedCount: 0 },
});

/** `speeds` has the MB/s of each candidate, followed by the baseline's second measurement. */
function findingsOf(speeds: readonly number[], noise = () => 1): RunResults {
  return {
    throughput: indexes(6).map(() => speeds.map((speed) => throughputTurn(speed * noise()))),
    latency: indexes(6).map(() => speeds.map(() => latencyTurn(3 * noise()))),
    trials: {},
    troubles: [],
  };
}

for (const [speed, kind] of [
  [100, "same or inconclusive"],
  [120, "better"],
  [80, "worse"],
] as const) {
  test(`with 5% noise, speed ${speed} against a baseline of 100 is rated "${kind}" for at least 950 of 1,000 seeds`, (t) => {
    const plan = planWith();
    const found = indexes(1_000).filter((seed) => {
      const random = new SimulatedRandom(seed);
      const normal = () =>
        Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
      const { rows } = compare(
        plan,
        findingsOf([100, speed, 100], () => 1 + 0.05 * normal()),
      );
      return kind.includes(String(rows[0]!.figures[1]!.verdict?.kind));
    });
    t.diagnostic(`${found.length} seeds`);
    assert.ok(found.length >= 950);
  });
}

test("a verdict needs a 5% speed difference in all rounds, or a failure result that differs by 1.5x and over 1 s", () => {
  const kinds = [
    rules.throughput([104, 104], [100, 100]),
    rules.throughput([200, 200, 99], [100, 100, 100]),
    rules.availability([14], [10]),
    rules.availability([0.9], [0.1]),
    rules.availability([1, 15], [10, 10]),
    rules.durability([0, 0.002], [0, 0]),
    rules.latency([9, 9], [10, 10]),
  ].map(({ kind }) => kind);
  assert.deepEqual(kinds, [
    "same",
    "inconclusive",
    "inconclusive",
    "same",
    "worse",
    "worse",
    "better",
  ]);
});

test("reports results without verdicts on a noisy machine and with --quick", () => {
  const noisy = comparisonLines(compare(planWith(), findingsOf([100, 400, 110]))).join("\n");
  const quick = comparisonLines(
    compare(planWith({ isQuick: true }), findingsOf([100, 400, 100])),
  ).join("\n");
  assert.match(noisy, /400.*too noisy/s);
  assert.doesNotMatch(noisy + quick, /better|worse|same/);
});

test("--why names the setting that improved throughput, and flags one that loses records for no gain", () => {
  const plan = planWith({ why: true });
  const producers = plan.contestants.map(({ settings }) => settings.producer);
  const findings = findingsOf([
    ...producers.map((each) => (each["batch.size"] === "16384" ? 40 : 160)),
    40,
  ]);
  findings.trials["leader killed"] = indexes(40).map((kill) =>
    producers.map((each) => outcome(each["acks"] === "1" && kill < 3 ? 0.002 : 0)),
  );
  // The last candidate also has acks=1, but happens to lose no records.
  for (const kill of findings.trials["leader killed"]) kill.splice(-1, 1, outcome(0));
  const text = comparisonLines(compare(plan, findings)).join("\n");
  assert.match(text, /MB\/s +40 +160 +4\.0 x better/);
  assert.match(text, /none in 40 +lost in 3 of 40.*one of 13/s);
  assert.match(text, /power cut +not measured.*power cut: no switch/s);
  assert.match(
    text,
    /acks=1 has no benefit and loses records: leave it at all\. .* batch\.size helped\.$/,
  );
  assert.match(text, /fetch\.min\.bytes made no difference/);
  // acks=1 disables idempotence, and reverting acks enables it again.
  for (const each of producers)
    assert.equal(each["enable.idempotence"], String(each["acks"] === "all"));
});

test("--why gives no credit to a setting that helps only another goal", () => {
  const plan = planWith({ why: true });
  const findings = findingsOf([...plan.contestants.map(() => 40), 40]);
  const candidateIndex = plan.contestants.findIndex(
    ({ without }) => without?.setting.key === "acks",
  );
  for (const round of findings.latency) round[candidateIndex] = latencyTurn(9);
  const conclusion = compare(plan, findings).explanation.at(-1)!;
  assert.match(conclusion, /^throughput: acks=1 helps only latency\. /);
  assert.doesNotMatch(conclusion, / helped/);
});

test("a run discards the warm-up round, measures latency at half the lowest rate, and survives an outage", async () => {
  const plan = planWith({ name: "<script>" });
  const rates = new Set<number>();
  let turnCount = 0;
  const findings = await runPlan(plan, {
    bench: {
      recordBytes: 1,
      check: async () => {},
      throughput: async ({ producer }: Settings) =>
        throughputTurn(++turnCount <= 3 ? 1 : producer["acks"] === "1" ? 30 : 80),
      latency: async (_, __, rate) => latencyTurn(rates.add(rate).size),
    },
    stage: { ...stage, run: async () => ({ gapSeconds: 150, audit: undefined }) as never },
    clock: new SimulatedClock(),
    signal: new AbortController().signal,
    onProgress() {},
  });
  assert.deepEqual(findings.throughput, findingsOf([80, 30, 80]).throughput);
  assert.deepEqual([...rates], [15 * MB]);
  const page = reportPage(compare(plan, findings), { command: "naru lab", facts: [], limits: [] });
  assert.match(page, /at least 150.*not recovered/s);
  assert.doesNotMatch(page, /<script|NaN|Infinity|undefined|https?:/);
});

test("a lower bound is never rated as the smaller value, or as the same", () => {
  const result = (text: string) => ({
    values: [Number.parseInt(text)],
    isAtLeast: text.endsWith("+"),
  });
  for (const [goal, candidate, baseline, kind] of [
    ["throughput", "20+", "30", "inconclusive"],
    ["throughput", "30+", "30", "inconclusive"],
    ["throughput", "30", "30+", "inconclusive"],
    ["throughput", "40", "30+", "inconclusive"],
    ["throughput", "40+", "30", "better"],
    ["throughput", "20", "30+", "worse"],
    ["latency", "20+", "30", "inconclusive"],
    ["availability", "120+", "10", "worse"],
  ] as const) {
    assert.equal(
      verdictOf(goal, result(candidate), result(baseline)).kind,
      kind,
      `${goal} ${candidate} ${baseline}`,
    );
  }
});

test("rounds that disagree are inconclusive in the table and in --why, and their range is shown", () => {
  const plan = planWith({ why: true });
  const findings = findingsOf([...plan.contestants.map(() => 40), 40]);
  for (const [index, round] of findings.throughput.entries())
    round[1] = throughputTurn(index === 0 ? 35 : 80);

  const text = comparisonLines(compare(plan, findings)).join("\n");
  assert.match(text, /40 +80 +inconclusive\n.* 40 to 40 +35 to 80/);
  assert.match(text, /The effect of batch.size, .* is inconclusive\.$/);
  assert.doesNotMatch(text, /no difference|has no benefit/);
});
