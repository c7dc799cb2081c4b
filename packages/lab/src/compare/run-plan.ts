import { messageOf, type Clock } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { FailureStage } from "../failures/failure-stage.ts";
import { failures, type FailureName } from "../failures/failures.ts";
import { runTrial } from "../failures/run-trial.ts";
import type { TrialOutcome } from "../failures/trial.ts";
import type { Settings } from "../goals/settings.ts";
import type { LatencyTurn } from "../speed/measure-latency.ts";
import type { ThroughputTurn } from "../speed/measure-throughput.ts";
import type { SpeedBench } from "../speed/speed-bench.ts";
import { indexes, median } from "../statistics.ts";
import type { Candidate } from "./candidates.ts";
import type { Plan } from "./plan.ts";

/** The raw measurements of a run. */
export interface Findings {
  /** Indexed by round, then by candidate. A round's last entry is the baseline's second result. */
  readonly throughput: ThroughputTurn[][];
  readonly latency: LatencyTurn[][];
  latencyBytesPerSecond?: number;
  /** Indexed by repetition, then by candidate. The last repetition may be incomplete. */
  readonly trials: Partial<Record<FailureName, TrialOutcome[][]>>;
  /** Messages of errors that ended the run early or left topics behind. */
  readonly troubles: string[];
}

export interface Laboratory {
  readonly bench: Pick<SpeedBench, "check" | "throughput" | "latency" | "recordBytes">;
  readonly stage: FailureStage;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly onProgress: (text: string) => void;
}

/**
 * Measures all candidates. Rejects if a candidate fails its initial check, or if the signal aborts.
 * Any later error ends the run and returns partial results.
 */
export async function runPlan(plan: Plan, lab: Laboratory): Promise<Findings> {
  const { bench, signal } = lab;
  for (const { name, settings } of plan.contestants) {
    lab.onProgress(`checking ${name}`);
    await bench.check(settings).catch((error: unknown) => {
      throw new Error(`${name} cannot run: ${messageOf(error)}`, { cause: error });
    });
  }

  const findings: Findings = { throughput: [], latency: [], trials: {}, troubles: [] };
  try {
    const throughput = rounds("throughput", plan, lab, (settings) =>
      bench.throughput(settings, plan.turnMs),
    );
    for await (const round of throughput) findings.throughput.push(round);

    const rate = latencyRate(plan, findings, bench.recordBytes);
    findings.latencyBytesPerSecond = rate;
    const latency = rounds("latency", plan, lab, (settings) =>
      bench.latency(settings, plan.turnMs, rate),
    );
    for await (const round of latency) findings.latency.push(round);

    await runFailures(plan, lab, findings);
  } catch (error) {
    if (signal.aborted) throw error;
    findings.troubles.push(`The run ended early: ${messageOf(error)}`);
  }

  return findings;
}

/**
 * Yields each round after the warm-up. The order of candidates rotates and reverses, so that drift
 * in the machine's speed favours none of them.
 */
async function* rounds<Turn>(
  measure: string,
  { contestants, roundCount }: Plan,
  { onProgress }: Laboratory,
  run: (settings: Settings) => Promise<Turn>,
): AsyncGenerator<Turn[]> {
  const entries = [...contestants, contestants[0]!];
  for (let round = 0; round <= roundCount; round += 1) {
    onProgress(`${measure}: ${round === 0 ? "warming up" : `round ${round} of ${roundCount}`}`);
    const order = indexes(entries.length).map(
      (step) => (step + Math.ceil(round / 2)) % entries.length,
    );
    const turns: Turn[] = [];
    for (const candidateIndex of round % 2 === 0 ? order : order.reverse())
      turns[candidateIndex] = await run(entries[candidateIndex]!.settings);
    if (round > 0) yield turns;
  }
}

function latencyRate(
  { rate, contestants }: Plan,
  { throughput }: Findings,
  recordBytes: number,
): number {
  if (rate !== undefined) return rate.perSecond * (rate.unit === "bytes" ? 1 : recordBytes);
  const medians = contestants.map((_, candidateIndex) =>
    median(throughput.map((round) => round[candidateIndex]!.bytesPerSecond)),
  );
  return Math.min(...medians) / 2;
}

async function runFailures(plan: Plan, lab: Laboratory, findings: Findings): Promise<void> {
  const { clock } = lab;
  const deadlineMs = clock.monotonicMs() + plan.failuresMs;
  const queue = plan.failures.map((name) => ({ name, spentMs: 0, count: 0 }));
  const isDue = ({ count, spentMs }: (typeof queue)[number]): boolean =>
    plan.failureCount === undefined
      ? count === 0 || clock.monotonicMs() + spentMs / count < deadlineMs
      : count < plan.failureCount;

  for (let next = queue.find(isDue); next !== undefined; next = queue.find(isDue)) {
    const { name } = next;
    const fromMs = clock.monotonicMs();
    const outcomes: TrialOutcome[] = [];
    (findings.trials[name] ??= []).push(outcomes);
    next.count += 1;

    for (const candidate of plan.contestants) {
      lab.onProgress(plan.isSimulated ? "simulated failures" : `${name}: ${candidate.name}`);
      const outcome = await trial({ name, contestant: candidate, seed: next.count }, lab, findings);
      outcomes.push(outcome);
      if (outcome.audit === undefined && !plan.isSimulated) {
        throw new Error(
          `the cluster had not recovered 2 minutes after "${name}" with ${candidate.name}.`,
        );
      }
    }

    next.spentMs += clock.monotonicMs() - fromMs;
    queue.sort((a, b) => a.spentMs / failures[a.name].weight - b.spentMs / failures[b.name].weight);
  }
}

function trial(
  {
    name,
    contestant: { settings },
    seed,
  }: { name: FailureName; contestant: Candidate; seed: number },
  { stage, signal }: Laboratory,
  { troubles }: Findings,
): Promise<TrialOutcome> {
  const roll = new SimulatedRandom(seed).next();
  const onLeftover = (error: unknown): void => {
    if (signal.aborted) throw error;
    troubles.push(`After "${name}" ${messageOf(error)}`);
  };
  return stage.run({ seed, brokerSettings: settings.broker }, (cluster) =>
    runTrial(failures[name], { cluster, settings, chance: roll, signal, onLeftover }),
  );
}
