import * as fs from "node:fs";
import * as path from "node:path";
import type { Measurement, MemoryMeasurement } from "./compare.ts";
import type { Outcome } from "./loads/figures.ts";

const DIRECTORY = path.join(import.meta.dirname, "baselines");

/** Returns a program's recorded measurements by release. */
export function baselinesOf<Recorded = Measurement>(programName: string): Map<string, Recorded> {
  const baselines = new Map<string, Recorded>();
  for (const file of fs.readdirSync(DIRECTORY).toSorted()) {
    const measurement = read<Recorded>(path.join(DIRECTORY, file))[programName];
    if (measurement !== undefined) baselines.set(path.basename(file, ".json"), measurement);
  }
  return baselines;
}

/** Stores a release's measurement of one program, and keeps those of other programs. */
export function writeBaseline(
  release: string,
  { name }: { name: string },
  measurement: Measurement | MemoryMeasurement | Outcome,
): void {
  const file = path.join(DIRECTORY, `${release}.json`);
  const measurements = { ...read(file), [name]: measurement };
  fs.writeFileSync(file, `${JSON.stringify(measurements, undefined, 2)}\n`);
}

function read<Recorded>(file: string): Record<string, Recorded> {
  if (!fs.existsSync(file)) return {};
  return JSON.parse(fs.readFileSync(file, "utf8")) as Record<string, Recorded>;
}
