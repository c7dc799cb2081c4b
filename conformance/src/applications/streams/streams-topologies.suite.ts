import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import {
  compiledProgram,
  javaStreams,
  QUICK_START,
} from "@naru/harness/kafka-streams/java-programs";
import { output } from "@naru/harness/processes";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import type { Suite } from "../../runner/suite.ts";
import {
  KEY_CHANGES,
  losesTopicBelow,
  PROCESS_VALUES,
} from "../../../../packages/streams/test/random-topologies/merge-checks.ts";
import {
  comparable,
  ourOutcome,
  outcomeWithoutResubscribing,
  type Outcome,
} from "../../../../packages/streams/test/random-topologies/outcome.ts";
import {
  randomTrial,
  type Trial,
} from "../../../../packages/streams/test/random-topologies/trial.ts";

const LIMIT_MS = 3_000_000;
const parts = ["reuse.ktable.source.topics", "merge.repartition.topics", "single.store.self.join"];

/** Compares Naru's `TopologyTestDriver` with Java's on random topologies. */
export const streamsTopologies: Suite = {
  name: "streams-topologies",
  about:
    "random topologies: every record of every topic, and describe(), equal those of Kafka Streams",
  targets: ["naru"],
  needs: [javaStreams],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, folder, isLong }) {
    await check("random topologies match Java's with each optimization setting", async () => {
      const words = [...QUICK_START, ...(await compiledProgram("Topologies", folder)), folder];
      const seeds = seedsOfTest({ first: 0, count: isLong ? 2_000 : 100 });
      const verdicts: (readonly [verdict: string, run: string])[] = [];
      while (seeds.length > 0) {
        const runs = seeds
          .splice(0, 500)
          .flatMap((seed) => trialsOf(seed).flatMap((trial) => runsOf(seed, trial, { isLong })));
        const input = runs.map(({ trial }) => JSON.stringify(trial)).join("\n");
        const lines = (await output("java", words, { input, limitMs: LIMIT_MS })).split("\n");
        for (const [at, run] of runs.entries())
          verdicts.push([
            verdictWithForeignKeys(run, JSON.parse(lines[at]!)),
            `${run.seed} ${run.trial.optimization}`,
          ]);
      }
      for (const [verdict, { length }] of Map.groupBy(verdicts, ([each]) => each))
        note(`${length} runs: ${verdict}`);
      assert.deepEqual(
        verdicts
          .filter(([verdict]) => verdict.startsWith("different"))
          .map((each) => each.join(": seed ")),
        [],
      );
    });
  },
};

interface Run {
  readonly seed: number;
  readonly trial: Trial;
  readonly ours: Outcome;
  /** Naru's outcome without optimization. A separate run compares it with Java's. */
  readonly none: Outcome;
}

/** Returns a trial without foreign-key joins, and for about one seed in six, a second with them. */
function trialsOf(seed: number): Trial[] {
  const second = randomTrial(new SeededRandom(seed), { allowsForeignKeys: true });
  return [randomTrial(new SeededRandom(seed)), ...(joinsOnForeignKey(second) ? [second] : [])];
}

function joinsOnForeignKey({ steps }: Trial): boolean {
  return steps.some(({ hasForeignKey }) => hasForeignKey);
}

function runsOf(seed: number, plain: Trial, { isLong }: { isLong: boolean }): Run[] {
  const none = ourOutcome(plain);
  const runs = ["none", "all", ...parts].map((optimization, index) => {
    const trial = { ...plain, optimization };
    return { seed, trial, none, ours: index === 0 ? none : ourOutcome(trial) };
  });
  // The short form skips optimizations that do not change Naru's outcome. If one changes Java's
  // outcome, the "all" run detects it.
  return runs.filter(({ ours }, index) => isLong || index < 2 || !isDeepStrictEqual(ours, none));
}

/** If Naru has recovered a stale deletion, the run must match Java's without that recovery. */
function verdictWithForeignKeys(run: Run, java: Outcome | { error: string }): string {
  if (!joinsOnForeignKey(run.trial)) return verdictOn(run, java);
  const ours = outcomeWithoutResubscribing(run.trial);
  const remark = isDeepStrictEqual(ours, run.ours)
    ? "with a foreign-key join"
    : "but Java's foreign-key join drops a stale deletion";
  return `${verdictOn({ ...run, ours }, java)}, ${remark}`;
}

/**
 * Classifies a run. A difference is accepted only if Java's error or topology description shows a
 * bug in its merging of repartition topics.
 */
function verdictOn(
  { trial: { steps }, ours, none }: Run,
  java: Outcome | { error: string },
): string {
  if (losesTopicBelow(KEY_CHANGES, steps, { none, merged: ours }))
    return "different: a new key misses its repartition topic here";
  if ("error" in java) {
    return java.error.includes("Found a null keyChangingChild")
      ? "Java's build throws: Found a null keyChangingChild node"
      : `different: ${java.error.slice(0, 200)}`;
  }
  if (isDeepStrictEqual(comparable(ours), comparable(java))) {
    // Java's dropped-records count includes rows that a store drops as past retention.
    const expiresRows = steps.some(
      ({ windows }) => windows !== undefined && !("sizeMs" in windows),
    );
    return expiresRows || ours.dropped === java.dropped
      ? "equal"
      : "different dropped-records-total";
  }
  if (losesTopicBelow(KEY_CHANGES, steps, { none, merged: java }))
    return "in Java a new key misses its repartition topic";
  if (losesTopicBelow(PROCESS_VALUES, steps, { none, merged: java }))
    return "Java merges across processValues";
  const joinsGlobalTable = steps.some(({ kind }) => kind === "globalTable");
  const isMerged = ours.description !== none.description;
  if (joinsGlobalTable && isMerged && isDeepStrictEqual(withoutQuotes(ours), withoutQuotes(java)))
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
  return comparable({ ...outcome, topics: Object.fromEntries(topics) });
}
