import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { Dice } from "../differential/dice.ts";
import { output } from "../runner/processes.ts";
import { seedsOfTest } from "../runner/seed.ts";
import type { Suite } from "../runner/suite.ts";
import { buildSteps } from "../streams/build-steps.ts";
import { compiledProgram, javaStreams, QUICK_START } from "../streams/java-streams.ts";
import { comparable, ourOutcome, type Outcome } from "../streams/outcome.ts";
import { branchesMeet, randomTrial, type Trial } from "../streams/trial.ts";

const LIMIT_MS = 3_000_000;
const parts = ["reuse.ktable.source.topics", "merge.repartition.topics", "single.store.self.join"];

/** Our test driver beside Java's, on random topologies. */
export const streamsTopologies: Suite = {
  name: "streams-topologies",
  about:
    "random topologies: every record of every topic, and describe(), equal those of Kafka Streams",
  targets: ["naru"],
  needs: [javaStreams],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, folder, isLong }) {
    await check("with none, all, and each part that changes something", async () => {
      const words = [...QUICK_START, ...(await compiledProgram("Topologies", folder)), folder];
      const seeds = seedsOfTest({ first: 0, count: isLong ? 2_000 : 100 });
      const verdicts: (readonly [verdict: string, run: string])[] = [];
      while (seeds.length > 0) {
        const runs = seeds.splice(0, 500).flatMap(runsOf);
        const input = runs.map(({ trial }) => JSON.stringify(trial)).join("\n");
        const lines = (await output("java", words, { input, limitMs: LIMIT_MS })).split("\n");
        verdicts.push(
          ...runs.map(
            ({ seed, trial, ours }, at) =>
              [
                verdictOn(trial, ours, JSON.parse(lines[at]!)),
                `${seed} ${trial.optimization}`,
              ] as const,
          ),
        );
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

function runsOf(seed: number): { seed: number; trial: Trial; ours: Outcome }[] {
  const runs = ["none", "all", ...parts].map((optimization) => {
    const trial = { ...randomTrial(new Dice(seed)), optimization };
    return { seed, trial, ours: ourOutcome(trial) };
  });
  // Where Java changes something and we do not, "all" shows it.
  return runs.filter(({ ours }, index) => index < 2 || !isDeepStrictEqual(ours, runs[0]!.ours));
}

function verdictOn(trial: Trial, ours: Outcome, java: Outcome | { error: string }): string {
  if (!("error" in java) && isDeepStrictEqual(comparable(ours), comparable(java))) {
    // Java also counts the rows that a store drops because their retention is over.
    const expiresRows = trial.steps.some(
      ({ windows }) => windows !== undefined && !("sizeMs" in windows),
    );
    return expiresRows || ours.dropped === java.dropped
      ? "equal"
      : "different dropped-records-total";
  }
  const error = "error" in java ? java.error : "";
  return (
    (/all|merge/.test(trial.optimization) && faultOfJavasMerge(trial, error)) ||
    `different ${error.slice(0, 200)}`
  );
}

function faultOfJavasMerge({ steps }: Trial, error: string): string | undefined {
  if (error.includes("Found a null keyChangingChild"))
    return "Java cannot build it: two groupings share a node below their key change";
  const reasons = buildSteps(steps)
    .build()
    .explain()
    .map(({ all }) => all.text)
    .join();
  if (/because (process|join|leftJoin)/.test(reasons))
    return "Java merges across a processor or a join with a global table";
  const rejoins = steps.some(
    ({ operator, from, other }, at) =>
      operator === "merge" && from !== other && branchesMeet(steps, at),
  );
  if (rejoins || /because (selectKey|map|flatMap) /.test(reasons))
    return "Java lets one side of a merge miss the repartition topic";
  return undefined;
}
