import { messageOf, type Clock } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { FailureStage } from "../failures/failure-stage.ts";
import { failures, type FailureName } from "../failures/failures.ts";
import { runTrial } from "../failures/run-trial.ts";
import type { TrialOutcome } from "../failures/trial.ts";
import type { Settings } from "../goals/settings.ts";
import type { LatencyResult } from "../speed/measure-latency.ts";
import type { ThroughputResult } from "../speed/measure-throughput.ts";
import type { SpeedBench } from "../speed/speed-bench.ts";
import { indexes, median } from "../statistics.ts";
import type { Candidate } from "./candidates.ts";
import type { Plan } from "./plan.ts";

/** The raw measurements of a run. */
export interface RunResults {
  /** Indexed by round, then by candidate. A round's last entry is the baseline's second result. */
  readonly throughput: ThroughputResult[][];
  readonly latency: LatencyResult[][];
  latencyBytesPerSecond?: number;
  /** Indexed by repetition, then by candidate. The last repetition may be incomplete. */
  readonly trials: Partial<Record<FailureName, TrialOutcome[][]>>;
  /** Messages of errors that ended the run early or left topics behind. */
  readonly troubles: string[];
}

export interface RunContext {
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
export async function runPlan(plan: Plan, lab: RunContext): Promise<RunResults> {
  const { bench, signal } = lab;
  for (const { name, settings } of plan.contestants) {
    lab.onProgress(`checking ${name}`);
    await bench.check(settings).catch((error: unknown) => {
      throw new Error(`${name} cannot run: ${messageOf(error)}`, { cause: error });
    });
  }

  const findings: RunResults = { throughput: [], latency: [], trials: {}, troubles: [] };
  try {
    const throughput = runRounds("throughput", plan, lab, (settings) =>
      bench.throughput(settings, plan.turnMs),
    );
    for await (const round of throughput) findings.throughput.push(round);

    const rate = latencyRate(plan, findings, bench.recordBytes);
    findings.latencyBytesPerSecond = rate;
    const latency = runRounds("latency", plan, lab, (settings) =>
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
async function* runRounds<Measurement>(
  metricName: string,
  { contestants, roundCount }: Plan,
  { onProgress }: RunContext,
  run: (settings: Settings) => Promise<Measurement>,
): AsyncGenerator<Measurement[]> {
  const entries = [...contestants, contestants[0]!];
  for (let round = 0; round <= roundCount; round += 1) {
    onProgress(`${metricName}: ${round === 0 ? "warming up" : `round ${round} of ${roundCount}`}`);
    const order = indexes(entries.length).map(
      (step) => (step + Math.ceil(round / 2)) % entries.length,
    );
    const measurements: Measurement[] = [];
    for (const candidateIndex of round % 2 === 0 ? order : order.reverse())
      measurements[candidateIndex] = await run(entries[candidateIndex]!.settings);
    if (round > 0) yield measurements;
  }
}

function latencyRate(
  { rate, contestants }: Plan,
  { throughput }: RunResults,
  recordBytes: number,
): number {
  if (rate !== undefined) return rate.perSecond * (rate.unit === "bytes" ? 1 : recordBytes);
  const medians = contestants.map((_, candidateIndex) =>
    median(throughput.map((round) => round[candidateIndex]!.bytesPerSecond)),
  );
  return Math.min(...medians) / 2;
}

async function runFailures(plan: Plan, lab: RunContext, findings: RunResults): Promise<void> {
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
      const outcome = await runCandidateTrial({ name, candidate, seed: next.count }, lab, findings);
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

function runCandidateTrial(
  {
    name,
    candidate: { settings },
    seed,
  }: { name: FailureName; candidate: Candidate; seed: number },
  { stage, signal }: RunContext,
  { troubles }: RunResults,
): Promise<TrialOutcome> {
  const randomFraction = new SimulatedRandom(seed).next();
  const onLeftover = (error: unknown): void => {
    if (signal.aborted) throw error;
    troubles.push(`After "${name}" ${messageOf(error)}`);
  };
  return stage.run({ seed, brokerSettings: settings.broker }, (cluster) =>
    runTrial(failures[name], { cluster, settings, chance: randomFraction, signal, onLeftover }),
  );
}
