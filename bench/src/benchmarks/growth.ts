import { GrowingBroker, type Cost } from "../growth/growing-broker.ts";
import { scenarios, type Scenario } from "../growth/scenarios.ts";
import type { Benchmark } from "../benchmark.ts";

const columns = {
  cpuMs: "CPU ms",
  memoryMb: "peak MB",
  descriptorCount: "descriptors",
  stallMs: "longest stall ms",
  stallCpuMs: "stall CPU ms",
} as const satisfies Record<keyof Cost, string>;
const figures = Object.keys(columns) as (keyof Cost)[];

export const growthBenchmark: Benchmark = {
  name: "growth",
  about: "One broker with a 512 MB heap. Each cell is the cost at N, at 10 N, and their ratio.",
  rounds: 1,
  async run(report, { rounds }) {
    for (const scenario of scenarios) {
      const { name, size } = scenario;
      const small = await measure(scenario, { size, rounds });
      const large = await measure(scenario, { size: 10 * size, rounds });
      const cell = (step: string, figure: keyof Cost): string => {
        const [atN, at10N] = [median(small, step, figure), median(large, step, figure)];
        return `${atN.toFixed(0)} / ${at10N.toFixed(0)} (${(at10N / atN).toFixed(1)}x)`;
      };
      const rows = Array.from(small[0]!.keys(), (step) => [
        step,
        ...figures.map((figure) => cell(step, figure)),
      ]);
      report.line(`\n${size.toLocaleString("en")} / ${(10 * size).toLocaleString("en")} ${name}`);
      report.table([["", ...Object.values(columns)], ...rows]);
    }
  },
};

/** Returns the costs of each round, by step. */
async function measure(
  scenario: Scenario,
  { size, rounds }: { size: number; rounds: number },
): Promise<Map<string, Cost>[]> {
  const costs: Map<string, Cost>[] = [];
  while (costs.length < rounds) {
    await using broker = new GrowingBroker();
    await broker.start();
    await scenario.run(broker, size);
    costs.push(broker.costs);
  }
  return costs;
}

function median(rounds: readonly Map<string, Cost>[], step: string, figure: keyof Cost): number {
  const values = rounds.map((costs) => costs.get(step)![figure]).toSorted((a, b) => a - b);
  return values[values.length >> 1]!;
}
