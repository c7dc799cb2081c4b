import assert from "node:assert/strict";
import * as path from "node:path";
import * as timers from "node:timers/promises";
import { repository } from "@naru/harness/brokers/naru";
import { RestartableBroker } from "@naru/harness/brokers/restartable-broker";
import { describeFailure, RunningProcess } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import { outputWithoutWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import { bothTargets, type Suite, type SuiteContext } from "../../runner/suite.ts";

const example = path.join(repository, "examples", "orders-and-payments", "src", "main.ts");
const RESULT = /^Each of \d+ paid orders was shipped once\.$/m;
const LIMIT_MS = 150_000;
/** Shorter than the check's timeout, so that a failure includes the example's output. */
const RUN_LIMIT_MS = 120_000;
/** Apache Kafka takes 12 s to restart after a kill, because its old session must expire first. */
const brokerKills = { naru: 5, "apache-kafka": 2 } as const;

/** Runs the orders-and-payments example while its instances, and then the broker, are killed. */
export const ordersAndPayments: Suite = {
  name: "orders-and-payments",
  about: "examples/orders-and-payments: each paid order is shipped once, under random kills",
  targets: bothTargets,
  needs: [],
  limitMs: 330_000,
  checkLimitMs: LIMIT_MS,
  async run(context) {
    const { check, note } = context;
    const seed = seedOfRun();
    note(`seed ${seed}`);
    await check(
      "each paid order is shipped once although instances are killed four times",
      async () => {
        await using broker = await startBroker(context, "first");
        const args = argsFor(broker, 4);
        const stdout = await outputWithoutWarnings(process.execPath, args, {
          limitMs: RUN_LIMIT_MS,
          expected: UNCODED_WARNINGS,
        });
        assert.equal(stdout.match(/^killed/gm)?.length, 4);
        note(RESULT.exec(stdout)![0]);
      },
    );
    await check("each paid order is shipped once although the broker is killed", async () => {
      await using broker = await startBroker(context, "second");
      const program = new RunningProcess(process.execPath, argsFor(broker, 1));
      const kills = brokerKills[context.target.name];
      await killBroker(broker, program, { kills, random: new SeededRandom(seed) });
      note(`${RESULT.exec(program.stdout)![0]} The broker was killed ${broker.kills} times.`);
    });
  },
};

function startBroker(
  { target, directory }: SuiteContext,
  name: string,
): Promise<RestartableBroker> {
  // Short timeouts, so that killed instances do not delay rebalances or transactions.
  const settings = {
    "group.initial.rebalance.delay.ms": "0",
    "group.min.session.timeout.ms": "500",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "500",
  };
  return RestartableBroker.start(target, { directory: path.join(directory, name), settings });
}

/** Kills the broker repeatedly until the redrive starts, then waits for the example to exit. */
async function killBroker(
  broker: RestartableBroker,
  program: RunningProcess,
  { kills, random }: { kills: number; random: SeededRandom },
): Promise<void> {
  // Wait for topic creation. A CreateTopics request that is retried after a kill would fail because
  // the topics exist, and the example would exit.
  await until(
    "the example's start",
    RUN_LIMIT_MS,
    () => program.stdout !== "" || !program.isRunning || undefined,
  );
  // An interrupted redrive may republish some orders twice.
  const isRedriven = (): boolean => program.stdout.includes("were given up");
  for (let kill = 0; kill < kills && program.isRunning && !isRedriven(); kill += 1) {
    await Promise.race([timers.setTimeout(random.between(100, 1_800)), program.exited]);
    await broker.killAndStart();
  }
  const exit = await program.exited;
  const { stdout, stderr } = program;
  if (exit.code !== 0) throw new Error(describeFailure("node", [], { ...exit, stdout, stderr }));
}

function argsFor(broker: RestartableBroker, kills: number): string[] {
  const options = { "bootstrap-server": broker.bootstrap, "session-timeout-ms": 1_500, kills };
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  return ["--conditions=@naru/source", example, ...args];
}
