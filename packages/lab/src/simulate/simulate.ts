import { messageOf } from "@naru/runtime";
import type { Candidate } from "../compare/candidates.ts";
import type { FailureStage } from "../failures/failure-stage.ts";
import { failureNames, failures, type FailureName } from "../failures/failures.ts";
import { runTrial } from "../failures/run-trial.ts";
import type { TrialOutcome } from "../failures/trial.ts";
import { alignColumns } from "../report/align-columns.ts";
import { figureText } from "../units.ts";
import { runSlowConsumer } from "./slow-consumer.ts";
import { RECORDS_PER_SECOND, runSteadyLoad } from "./steady-load.ts";

const STEADY_LOAD = "steady load";
const SLOW_CONSUMER = "slow consumer";
/** Every run has the same seed and timing, so that a command always prints the same figures. */
const [SEED, CHANCE] = [1, 0.5];

export type Scenario = typeof STEADY_LOAD | FailureName | typeof SLOW_CONSUMER;
export const scenarios: readonly Scenario[] = [STEADY_LOAD, ...failureNames, SLOW_CONSUMER];

export interface Simulation {
  /** Must be simulated, because each scenario runs only once and nothing is cleaned up. */
  readonly stage: FailureStage;
  readonly candidates: readonly Candidate[];
  readonly scenarios: readonly Scenario[];
  readonly signal: AbortSignal;
}

/** The formatted results of one candidate in one scenario, by row label. */
type Figures = Readonly<Record<string, string>>;

/** Runs each scenario once for each candidate, and returns a table with a column per candidate. */
export async function simulationLines(simulation: Simulation): Promise<string[]> {
  const { candidates, signal } = simulation;
  const rows = [["", ...candidates.map(({ name }) => name)]];

  for (const scenario of simulation.scenarios) {
    const columns: Figures[] = [];
    for (const candidate of candidates) {
      try {
        columns.push(await runScenario(scenario, candidate, simulation));
      } catch (cause) {
        signal.throwIfAborted();
        throw new Error(`${candidate.name} cannot run: ${messageOf(cause)}`, { cause });
      }
    }

    rows.push([scenario === STEADY_LOAD ? `${RECORDS_PER_SECOND} records/s` : scenario]);
    for (const label of Object.keys(columns[0]!))
      rows.push([`  ${label}`, ...columns.map((figures) => figures[label]!)]);
  }

  return alignColumns(rows, (column) => column > 0);
}

function runScenario(
  scenario: Scenario,
  { settings }: Candidate,
  { stage, signal }: Simulation,
): Promise<Figures> {
  return stage.run({ seed: SEED, brokerSettings: settings.broker }, async (cluster) => {
    if (scenario === STEADY_LOAD) {
      const { batchesPerSecond, latencyMs } = await runSteadyLoad(cluster, { settings, signal });
      return {
        "batches per second": figureText(batchesPerSecond),
        "median latency in ms": figureText(latencyMs),
      };
    }

    if (scenario === SLOW_CONSUMER) {
      const { workSeconds, isCommitted } = await runSlowConsumer(cluster, { settings, signal });
      return {
        "seconds between polls": figureText(workSeconds),
        commit: isCommitted ? "succeeds" : "fails",
      };
    }

    const plan = { cluster, settings, signal, chance: CHANCE, onLeftover() {} };
    return failureFigures(scenario, await runTrial(failures[scenario], plan));
  });
}

function failureFigures(name: FailureName, { gapSeconds, audit }: TrialOutcome): Figures {
  const gap = `${audit === undefined ? "at least " : ""}${figureText(gapSeconds)}`;
  if (failures[name].script === undefined) return { "seconds without a read": gap };

  return {
    "seconds without a write": gap,
    "seconds of records lost": audit === undefined ? "unknown" : figureText(audit.lostSeconds),
  };
}
