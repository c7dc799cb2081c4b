import { withTimeLimit } from "../node/time-limit.ts";
import { InvalidSchemaError } from "./invalid-schema-error.ts";

const DEPTH_MAX = 300;
const PAIRS_MAX = 1_000_000;
const TIMEOUT_MS = 3_000;
const PROBLEMS_MAX = 20;

/** One reason why a reader schema cannot read the data of a writer schema. */
export interface Incompatibility {
  /** The rule, such as `TYPE_MISMATCH`. */
  readonly kind: string;
  /** The location, such as `/address/zip`. Empty for the root. */
  readonly path: string;
  /** The difference and how to resolve it. */
  readonly description: string;
}

export type Problems = readonly Incompatibility[];

/** Returns a single incompatibility at the current location. */
export function problem(kind: string, description: string): Problems {
  return [{ kind, path: "", description }];
}

/** Prefixes the path of each incompatibility with a segment. */
export function withPathPrefix(segment: string | number, problems: Problems): Problems {
  return problems.map((each) => ({ ...each, path: `/${segment}${each.path}` }));
}

/** The result of a pair that is still being compared, and counts as compatible meanwhile. */
const IN_PROGRESS: Problems = [];
/** The same, once a recursive comparison has relied on that assumption. */
const ASSUMED_COMPATIBLE: Problems = [];

/** Applies a compatibility rule to recursive types, with cached results and bounded work. */
export class Comparison<Type> {
  readonly #rule: (reader: Type, writer: Type) => Problems;
  readonly #results = new Map<Type, Map<Type, Problems>>();
  /** The pairs that were found compatible, oldest first. */
  readonly #compatiblePairs: [reader: Type, writer: Type][] = [];
  #depth = 0;
  #pairCount = 0;

  constructor(rule: (reader: Type, writer: Type) => Problems) {
    this.#rule = rule;
  }

  compare(reader: Type, writer: Type): Problems {
    const results = this.#results.get(reader) ?? new Map<Type, Problems>();
    const cached = results.get(writer);
    if (cached === IN_PROGRESS) results.set(writer, ASSUMED_COMPATIBLE);
    if (cached !== undefined) return cached;
    this.#results.set(reader, results.set(writer, IN_PROGRESS));
    this.#depth += 1;
    this.#pairCount += 1;
    if (this.#depth > DEPTH_MAX) throwLimitExceeded(`${DEPTH_MAX} levels`);
    if (this.#pairCount > PAIRS_MAX) throwLimitExceeded(`${PAIRS_MAX} pairs of types`);
    const start = this.#compatiblePairs.length;
    const problems = this.#rule(reader, writer).slice(0, PROBLEMS_MAX);
    this.#depth -= 1;
    if (problems.length === 0) this.#compatiblePairs.push([reader, writer]);
    else if (results.get(writer) === ASSUMED_COMPATIBLE) this.#forgetCompatibleFrom(start);
    results.set(writer, problems);
    return problems;
  }

  /** Discards the results that may depend on an assumption that proved false. */
  #forgetCompatibleFrom(start: number): void {
    for (const [reader, writer] of this.#compatiblePairs.splice(start))
      this.#results.get(reader)!.delete(writer);
  }
}

/** Runs a compatibility check with a timeout, because unions and patterns can take very long. */
export function withCheckTimeout(check: () => Problems): Problems {
  return withTimeLimit(TIMEOUT_MS, check) ?? throwLimitExceeded(`${TIMEOUT_MS} ms`);
}

function throwLimitExceeded(limit: string): never {
  throw new InvalidSchemaError(
    `The compatibility check exceeds the limit of ${limit}. ` +
      "Simplify the schema, or set the subject's compatibility level to NONE.",
  );
}
