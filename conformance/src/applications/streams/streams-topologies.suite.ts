import assert from "node:assert/strict";
import * as path from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  compileProgram,
  javaStreams,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { output } from "@naru/harness/processes";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { StorageEngine } from "@naru/streams";
import { rocksDbStorage } from "@naru/streams/rocksdb";
import { sqliteOpener } from "../../../../packages/streams/src/node/sqlite-storage.ts";
import type { Suite } from "../../runner/suite.ts";
import { runTrialOnBroker } from "./live-topics.ts";
import {
  KEY_CHANGES,
  losesRepartition,
  PROCESS_VALUES,
} from "../../../../packages/streams/test/random-topologies/merge-checks.ts";
import {
  normalizeOutcome,
  runOnNaru,
  outcomeWithoutResubscribing,
  withCachedLookups,
  type Outcome,
} from "../../../../packages/streams/test/random-topologies/outcome.ts";
import {
  branchesRejoin,
  randomTrial,
  type Step,
  type Trial,
} from "../../../../packages/streams/test/random-topologies/trial.ts";

const LIMIT_MS = 3_000_000;
const optimizations = [
  "reuse.ktable.source.topics",
  "merge.repartition.topics",
  "single.store.self.join",
];

/** Compares the test driver and a running instance with Java's driver, on random topologies. */
export const streamsTopologies: Suite = {
  name: "streams-topologies",
  about:
    "random topologies: every record of every topic, and describe(), equal those of Kafka Streams",
  targets: ["naru"],
  needs: [javaStreams],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, directory, isLong }) {
    const args = [...QUICK_START, ...(await compileProgram("Topologies", directory)), directory];

    const compare = async (
      count: number,
      comparisonsOf: (seed: number) => Comparison[],
    ): Promise<void> => {
      const seeds = seedsOfTest({ first: 0, count });
      const verdicts: (readonly [verdict: string, run: string])[] = [];
      while (seeds.length > 0) {
        const runs = seeds.splice(0, 500).flatMap(comparisonsOf);
        const input = runs.map(({ trial }) => JSON.stringify(trial)).join("\n");
        const lines = (await output("java", args, { input, limitMs: LIMIT_MS })).split("\n");
        for (const [at, { seed, trial, verdict }] of runs.entries())
          verdicts.push([await verdict(JSON.parse(lines[at]!)), `${seed} ${trial.optimization}`]);
      }

      for (const [verdict, { length }] of Map.groupBy(verdicts, ([each]) => each))
        note(`${length} runs: ${verdict}`);
      const different = verdicts.filter(([verdict]) => verdict.startsWith("different"));
      assert.deepEqual(
        different.map((each) => each.join(": seed ")),
        [],
      );
    };

    await check("random topologies match Java's with each optimization setting", () =>
      compare(isLong ? 2_000 : 100, (seed) =>
        trialsOf(seed).flatMap((trial) => runsOf(seed, trial, { isLong }).map(driverComparison)),
      ),
    );
    await check("they match with functions that throw, and in an instance that restarts", () =>
      compare(isLong ? 450 : 24, (seed) => {
        const trial = withFailures(seed);
        const naruOutcome = runOnNaru(trial);
        const run = { seed, trial, naruOutcome, none: naruOutcome };
        return [
          driverComparison(run),
          ...(seed % 3 === 0 ? instanceComparisons(run, directory) : []),
        ];
      }),
    );
  },
};

/** A trial for Java, and the function that classifies Java's result. */
interface Comparison extends Pick<Run, "seed" | "trial"> {
  readonly verdict: (java: Outcome | { error: string }) => string | Promise<string>;
}

interface Run {
  readonly seed: number;
  readonly trial: Trial;
  readonly naruOutcome: Outcome;
  /** Naru's outcome without optimization. A separate run compares it with Java's. */
  readonly none: Outcome;
}

function driverComparison(run: Run): Comparison {
  const verdict: Comparison["verdict"] = (java) => {
    const first = verdictWithForeignKeys(run, java);
    if (!first.startsWith("different")) return first;

    const second = withCachedLookups(() =>
      verdictWithForeignKeys({ ...run, naruOutcome: runOnNaru(run.trial) }, java),
    );
    return second.startsWith("equal")
      ? "equal, but Java's table join reads a cached update"
      : first;
  };
  return { ...run, verdict };
}

/**
 * Compares a running instance with Java's driver, which runs all sub-topologies as one task and
 * commits after each record. Skips the trials whose results depend on that, or differ by design.
 */
function instanceComparisons(
  { seed, trial: originalTrial, naruOutcome }: Run,
  directory: string,
): Comparison[] {
  const { steps } = originalTrial;
  const repartitions = /-repartition|-topic/.test(naruOutcome.description);
  const dependsOnTasks = steps.some(
    ({ operator }, index) => operator === "process" || branchesRejoin(steps, index),
  );
  if (repartitions && dependsOnTasks) return [];

  const trial = { ...originalTrial, isInMemory: false, ...(repartitions && { cacheBytes: 0 }) };
  const asInJava = withCachedLookups(() => outcomeWithoutResubscribing(trial));
  if (!isDeepStrictEqual(runOnNaru(trial), asInJava)) return [];

  const engines: StorageEngine[] = [{ name: "sqlite", open: sqliteOpener() }, rocksDbStorage()];
  return engines.map((engine) => {
    const verdict: Comparison["verdict"] = async (java) => {
      if ("error" in java) return `different: ${java.error.slice(0, 200)}`;

      const files = { engine, directory: path.join(directory, engine.name) };
      const topics = await runTrialOnBroker(trial, new SeededRandom(seed), files);
      const isEqual = isDeepStrictEqual(withoutOffsets(topics), withoutOffsets(java.topics));
      return `${isEqual ? "equal" : "different"} in a running instance on ${engine.name}`;
    };
    return { seed, trial, verdict };
  });
}

/** Removes the source offsets that `suppress` logs, which transaction markers shift. */
function withoutOffsets(topics: Outcome["topics"]): object {
  const entries = Object.entries(topics).map(([name, lines]) => [
    name,
    lines.map((line) => line.replace(/^(\w+ \w{16})\w{16}(?=.* v=03$)/, "$1")),
  ]);
  return normalizeOutcome({ description: "", dropped: 0, topics: Object.fromEntries(entries) });
}

/** Returns a trial in which the functions of about half of the steps sometimes throw. */
function withFailures(seed: number): Trial {
  const random = new SeededRandom(seed);
  const trial = randomTrial(random, { allowsForeignKeys: true });
  const steps = trial.steps.map((step) => ({
    ...step,
    throws: random.chance(0.5) && failsAsInJava(step),
  }));
  return { ...trial, steps };
}

/** Excludes the intended differences, where a failure in Java also affects other records. */
function failsAsInJava({ operator, windows, hasForeignKey }: Step): boolean {
  const emitsUnmatched = windows !== undefined && ["leftJoin", "outerJoin"].includes(operator);
  const mergesSessions = windows !== undefined && "inactivityGapMs" in windows;
  return !emitsUnmatched && !mergesSessions && !hasForeignKey;
}

/** Returns a trial without foreign-key joins, and for about one seed in six, a second with them. */
function trialsOf(seed: number): Trial[] {
  const second = randomTrial(new SeededRandom(seed), { allowsForeignKeys: true });
  return [randomTrial(new SeededRandom(seed)), ...(joinsOnForeignKey(second) ? [second] : [])];
}

function joinsOnForeignKey({ steps }: Trial): boolean {
  return steps.some(({ hasForeignKey }) => hasForeignKey);
}

function runsOf(seed: number, baseTrial: Trial, { isLong }: { isLong: boolean }): Run[] {
  const none = runOnNaru(baseTrial);
  const runs = ["none", "all", ...optimizations].map((optimization, index) => {
    const trial = { ...baseTrial, optimization };
    return { seed, trial, none, naruOutcome: index === 0 ? none : runOnNaru(trial) };
  });
  // The short form skips optimizations that do not change Naru's outcome. If one changes Java's
  // outcome, the "all" run detects it.
  return runs.filter(
    ({ naruOutcome }, index) => isLong || index < 2 || !isDeepStrictEqual(naruOutcome, none),
  );
}

/** If Naru has recovered a stale deletion, the run must match Java's without that recovery. */
function verdictWithForeignKeys(run: Run, java: Outcome | { error: string }): string {
  if (!joinsOnForeignKey(run.trial)) return classifyRun(run, java);
  const naruOutcome = outcomeWithoutResubscribing(run.trial);
  const remark = isDeepStrictEqual(naruOutcome, run.naruOutcome)
    ? "with a foreign-key join"
    : "but Java's foreign-key join drops a stale deletion";
  return `${classifyRun({ ...run, naruOutcome }, java)}, ${remark}`;
}

/**
 * Classifies a run. A difference is accepted only if Java's error or topology description shows a
 * bug in its merging of repartition topics.
 */
function classifyRun(
  { trial: { steps }, naruOutcome, none }: Run,
  java: Outcome | { error: string },
): string {
  if (losesRepartition(KEY_CHANGES, steps, { none, merged: naruOutcome }))
    return "different: a new key misses its repartition topic here";
  if ("error" in java) {
    return java.error.includes("Found a null keyChangingChild")
      ? "Java's build throws: Found a null keyChangingChild node"
      : `different: ${java.error.slice(0, 200)}`;
  }
  if (isDeepStrictEqual(normalizeOutcome(naruOutcome), normalizeOutcome(java))) {
    // Java's dropped-records count includes rows that a store drops as past retention.
    const expiresRows = steps.some(
      ({ windows }) => windows !== undefined && !("sizeMs" in windows),
    );
    return expiresRows || naruOutcome.dropped === java.dropped
      ? "equal"
      : "different dropped-records-total";
  }
  if (losesRepartition(KEY_CHANGES, steps, { none, merged: java }))
    return "in Java a new key misses its repartition topic";
  if (losesRepartition(PROCESS_VALUES, steps, { none, merged: java }))
    return "Java merges across processValues";
  const joinsGlobalTable = steps.some(({ kind }) => kind === "globalTable");
  const isMerged = naruOutcome.description !== none.description;
  if (
    joinsGlobalTable &&
    isMerged &&
    isDeepStrictEqual(withoutQuotes(naruOutcome), withoutQuotes(java))
  )
    return "equal, but Java writes the input of a global join with the serde of its results";
  return "different";
}

/** Strips JSON quotes from repartition topic values, the only difference between the two serdes. */
function withoutQuotes(outcome: Outcome): object {
  const topics = Object.entries(outcome.topics).map(([name, lines]) => [
    name,
    name.endsWith("-repartition")
      ? lines.map((line) => line.replace(/^(\w+) 22(\w*)22 /, "$1 $2 "))
      : lines,
  ]);
  return normalizeOutcome({ ...outcome, topics: Object.fromEntries(topics) });
}
