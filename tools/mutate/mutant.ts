import { createHash } from "node:crypto";

export interface Position {
  /** Zero-based, like `column`. */
  readonly line: number;
  readonly column: number;
}

/** One small change to a source file. */
export interface Mutant {
  /** A hash of the change and its source line, so it survives edits elsewhere in the file. */
  readonly id: string;
  readonly file: string;
  readonly location: { readonly start: Position; readonly end: Position };
  readonly original: string;
  readonly replacement: string;
}

export function hash(...parts: readonly (string | number)[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex");
}

/**
 * Returns the mutants in a pseudo-random order. The relative order of two mutants depends only on
 * the seed and their ids, so consecutive slices do not overlap even if the code changes a little.
 */
export function shuffle(mutants: readonly Mutant[], seed: number): Mutant[] {
  return mutants
    .map((mutant) => ({ mutant, rank: hash(seed, mutant.id) }))
    .sort((left, right) => (left.rank < right.rank ? -1 : 1))
    .map(({ mutant }) => mutant);
}

export function describeMutant({ id, file, location, original, replacement }: Mutant): string {
  const oneLine = (code: string): string => code.replaceAll(/\s+/g, " ").slice(0, 140);
  const position = `${file}:${location.start.line + 1}:${location.start.column + 1}`;
  return `${id} ${position}\n    - ${oneLine(original)}\n    + ${oneLine(replacement)}`;
}
