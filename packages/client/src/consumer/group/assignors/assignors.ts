import type { PartitionAssignor } from "./partition-assignor.ts";
import { rangeAssignor } from "./range-assignor.ts";
import { roundRobinAssignor } from "./round-robin-assignor.ts";
import { cooperativeStickyAssignor, stickyAssignor } from "./sticky/sticky-assignors.ts";

/** The built-in assignors, with their Java class names. */
const assignors: readonly (readonly [string, PartitionAssignor])[] = [
  ["RangeAssignor", rangeAssignor],
  ["RoundRobinAssignor", roundRobinAssignor],
  ["StickyAssignor", stickyAssignor],
  ["CooperativeStickyAssignor", cooperativeStickyAssignor],
];

export const assignorNames: readonly string[] = assignors.map(([, { name }]) => name);

/** Finds an assignor by name or by Java class name, with or without the package. */
export function assignorNamed(text: string): PartitionAssignor | undefined {
  const className = text.replace(/^org\.apache\.kafka\.clients\.consumer\./, "");
  return assignors.find(([java, { name }]) => name === text || java === className)?.[1];
}
