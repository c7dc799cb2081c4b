import { apiByKey } from "@naru/protocol";
import { messageOf, type Clock } from "@naru/runtime";
import { COUNT_NAMES, type Counts, type Measurement } from "./compare.ts";
import type { Packages } from "./packages.ts";
import type { Program } from "./program.ts";
import { OUTPUT, VALUE_BYTES, checkDelivery, idOf } from "./records.ts";
import { Testbed, simulationOf } from "./testbed.ts";

const SEED_COUNT = 3;
const RUN_MS_MAX = 900_000;
/** The time after a run in which late duplicates and the output are collected. */
const SETTLE_MS = 5_000;

/** Runs a program with consecutive seeds. Returns the median counts, or the first incorrect run. */
export async function measure(program: Program, naru: Packages, seed = 1): Promise<Measurement> {
  const runs: Measurement[] = [];
  for (let index = 0; index < SEED_COUNT; index += 1) {
    const run = await runOnce(program, naru, seed + index);
    if (run.failure !== undefined) return run;
    runs.push(run);
  }

  const medianBy = (name: keyof Counts): Measurement =>
    runs.toSorted((a, b) => a[name] - b[name])[Math.floor(SEED_COUNT / 2)]!;
  const medians = Object.fromEntries(COUNT_NAMES.map((name) => [name, medianBy(name)[name]]));
  return { ...medianBy("requests"), ...medians };
}

function runOnce(program: Program, naru: Packages, seed: number): Promise<Measurement> {
  const sim = simulationOf(naru, seed);
  const testbed = new Testbed(program, naru, sim);

  return sim.run(async () => {
    await testbed.prepare();

    const startMs = sim.clock.monotonicMs();
    let failure = await failureOf(program.run(testbed), sim.clock);
    const counts = countsOf(testbed, sim.clock.monotonicMs() - startMs);

    failure ??= await failureOf(checkResult(program, testbed), sim.clock);
    return failure === undefined ? counts : { ...counts, failure };
  });
}

function failureOf(work: Promise<void>, clock: Clock): Promise<string | undefined> {
  const timeout = clock.after(RUN_MS_MAX).then(() => `unfinished after ${RUN_MS_MAX / 1_000} s`);
  return Promise.race([work.then(() => undefined, messageOf), timeout]);
}

function countsOf({ traffic, handlerCalls, handledIds }: Testbed, elapsedMs: number): Measurement {
  const deliveredBytes = new Set(handledIds).size * VALUE_BYTES;
  const fetchedPerByte = deliveredBytes === 0 ? 0 : traffic.receivedBytes / deliveredBytes;
  const byApi = [...Map.groupBy(traffic.apiKeys, (key) => apiByKey(key)!.name)];

  return {
    handlerCalls,
    requests: traffic.apiKeys.length,
    fetchedPerByte: Number(fetchedPerByte.toFixed(2)),
    reconnects: traffic.reconnects,
    elapsedMs: Math.round(elapsedMs),
    requestsByApi: byApi.map(([name, { length }]) => `${name} ${length}`).join(", "),
  };
}

async function checkResult(program: Program, testbed: Testbed): Promise<void> {
  await testbed.sleep(SETTLE_MS);
  const ids = program.hasOutput ? await outputIds(testbed) : testbed.handledIds;
  checkDelivery(ids, program.recordCount, program);
}

async function outputIds(testbed: Testbed): Promise<number[]> {
  const consumer = testbed.unmetered.consumer({
    groupId: "checker",
    topics: [OUTPUT],
    enableAutoCommit: true,
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  void testbed.sleep(SETTLE_MS).then(() => consumer.stop());

  const ids: number[] = [];
  for await (const { value } of consumer) ids.push(idOf(value));
  return ids;
}
