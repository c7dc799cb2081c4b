import { ArrangedBrokers } from "./arranged-brokers.ts";
import type { ThirdPartySuite } from "./third-party-suite.ts";
import type { Progress } from "./progress.ts";
import { isDue, type Round, rounds, type Verdicts, verdictsOf } from "./verdicts.ts";

/** Runs tests on Naru, reruns the failures, and runs repeated failures on Apache Kafka. */
export async function runThirdPartySuite(
  suite: ThirdPartySuite,
  tests: readonly string[],
  progress: Progress,
): Promise<Verdicts> {
  for (const round of rounds) {
    const due = tests.filter((test) => isDue(round, progress.of(test)));
    if (due.length > 0) await runRound(suite, round, { due, progress });
  }
  progress.finish();
  return verdictsOf(tests.map((test) => progress.of(test)));
}

async function runRound(
  suite: ThirdPartySuite,
  round: Round,
  { due, progress }: { due: readonly string[]; progress: Progress },
): Promise<void> {
  const kind = round === "apache-kafka" ? round : "naru";
  await using stack = new AsyncDisposableStack();
  const brokers = stack.use(await ArrangedBrokers.start(kind, suite.arrangement));
  const driver = await suite.open(brokers);
  stack.defer(async () => driver[Symbol.asyncDispose]?.());
  const waiting = [...due];
  let doneCount = 0;
  const work = async (): Promise<void> => {
    for (let test = waiting.shift(); test !== undefined; test = waiting.shift()) {
      const startMs = performance.now();
      const outputFile = progress.add(test, round, await driver.run(test));
      const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
      const failure = outputFile === undefined ? "" : `: FAILED, see ${outputFile}`;
      doneCount += 1;
      console.log(`  ${round} ${doneCount}/${due.length} ${test} (${seconds} s)${failure}`);
    }
  };
  const concurrency = round === "naru-again" ? 1 : (suite.concurrency ?? 1);
  await Promise.all(Array.from({ length: concurrency }, work));
}
