import type { Testbed } from "../testbed.ts";
import { Figure } from "../figure.ts";
import type { Load, LoadMeasurements } from "../load.ts";
import { ONE_RECORD, rawCommits, rawProduce } from "../loads.ts";
import type { Row } from "../row.ts";
import type { TableConfig } from "../table-config.ts";

interface Growth {
  readonly sizes: readonly number[];
  readonly unit: string;
  load(size: number): Load;
  cost(measured: LoadMeasurements): Figure;
}

const perRequest = {
  sizes: [1, 10, 100, 1_000],
  unit: "CPU-us a request",
  cost: (measured: LoadMeasurements) => measured.microsEach,
};

const growths: readonly Growth[] = [
  {
    ...perRequest,
    load: (partitions) => rawProduce(`${partitions} partition(s)`, { ...ONE_RECORD, partitions }),
  },
  {
    ...perRequest,
    load: (connections) =>
      rawProduce(`${connections} connection(s)`, { ...ONE_RECORD, connections }),
  },
  { ...perRequest, load: (groups) => rawCommits(`commits of ${groups} group(s)`, groups) },
  {
    sizes: [1, 10, 100, 1_000],
    unit: "CPU-ms a MB",
    cost: (measured) => measured.cpuMsPerMb,
    load: (kilobytes) =>
      rawProduce(`records of ${kilobytes} KB`, {
        recordBytes: kilobytes * 1_000,
        recordCount: Math.max(1, Math.floor(16 / kilobytes)),
      }),
  },
];

/** Runs each load at increasing sizes. The target is at most twice the smallest size's cost. */
export async function* growthRows(testbed: Testbed, setting: TableConfig): AsyncGenerator<Row> {
  for (const growth of growths) {
    const costs: Figure[] = [];
    for (const size of setting.sizesOf(growth.sizes)) {
      const load = growth.load(size);
      const measured = await testbed.measure({ ...load, name: `growth, ${load.name}` });
      costs.push(growth.cost(measured));
      yield measured.row(growth.unit, costs.at(-1)!);
    }
    const slowest = costs.slice(1).reduce((a, b) => (a.naru.median > b.naru.median ? a : b));
    const figure = Figure.ratio(slowest, costs[0]!);
    yield { label: "  slowest / first", figure, goal: { atMost: 2, isAbsolute: true } };
  }
}
