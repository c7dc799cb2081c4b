import type { SeededRandom } from "@naru/harness/seeded-random";

/** One DSL call, interpreted by both `Topologies.java` and `build-steps.ts`. */
export interface Step {
  readonly operator: string;
  readonly kind:
    | "stream"
    | "table"
    | "globalTable"
    | "groups"
    | "tableGroups"
    | "branches"
    | "none";
  /** The serdes of its result. A number is the size of a time window. */
  readonly key: "string" | "session" | number;
  readonly value: "string" | "json" | "long";
  /** Makes the step's functions differ from those of other steps. */
  readonly salt: number;
  /** Indexes of earlier steps. */
  readonly from?: number;
  readonly other?: number;
  readonly name?: string | undefined;
  readonly store?: string | undefined;
  readonly namesValue?: boolean;
  readonly hasForeignKey?: true;
  /** Whether its functions throw for some arguments. The exception handler continues. */
  readonly throws?: boolean;
  readonly topic?: string;
  readonly windows?: Readonly<Record<string, number>> | undefined;
}

export interface Input {
  readonly topic: string;
  readonly key: string | null;
  readonly value: string | null;
  readonly timestamp: number;
  readonly header: string | undefined;
}

export interface Trial {
  readonly steps: readonly Step[];
  readonly inputs: readonly Input[];
  readonly optimization: string;
  readonly cacheBytes: number;
  /** Java's RocksDB is slow in its driver, so few trials use it. */
  readonly isInMemory: boolean;
}

/** A random topology, and input with late records, equal timestamps and nulls. */
export function randomTrial(random: SeededRandom, { allowsForeignKeys = false } = {}): Trial {
  const steps = new RandomSteps(random, { allowsForeignKeys }).make();
  const topics = steps.flatMap(({ from, topic }) => (from === undefined ? [topic!] : []));
  let time = random.pick([0, 0, 1_000]);
  const inputs = Array.from({ length: random.between(10, 24) }, (_, index) => {
    time += random.pick([0, 0, 1, 2, 3, 5, 12]);
    return {
      topic: random.pick(topics),
      key: random.chance(0.08) ? null : `k${random.below(3)}`,
      value: random.chance(0.1) ? null : `i${index}`,
      timestamp: Math.max(0, time - (random.chance(0.25) ? random.below(20) : 0)),
      header: random.chance(0.3) ? `h${index}` : undefined,
    };
  });
  return {
    steps,
    inputs,
    optimization: "none",
    cacheBytes: random.chance(0.25) ? 0 : 10_485_760,
    isInMemory: random.chance(0.98),
  };
}

/** Returns whether two branches of one stream rejoin at or upstream of a step. */
export function branchesRejoin(steps: readonly Step[], index: number): boolean {
  const sourcesOf = (at: number): string[] => {
    const { from, other, topic } = steps[at]!;
    return from === undefined
      ? [topic!]
      : [...sourcesOf(from), ...(other === undefined ? [] : sourcesOf(other))];
  };
  return new Set(sourcesOf(index)).size < sourcesOf(index).length;
}

/** Each join of two streams multiplies the records. */
const WINDOW_JOINS_MAX = 2;

class RandomSteps {
  readonly #random: SeededRandom;
  readonly #steps: Step[] = [];
  readonly #allowsForeignKeys: boolean;
  #windowJoinCount = 0;

  constructor(random: SeededRandom, { allowsForeignKeys }: { allowsForeignKeys: boolean }) {
    this.#allowsForeignKeys = allowsForeignKeys;
    this.#random = random;
  }

  make(): Step[] {
    const random = this.#random;
    const steps = this.#steps;
    let at = this.#source(random.chance(0.8) ? "stream" : "table");
    // The optimizers act on groupings downstream of one key change.
    if (steps[at]!.kind === "stream" && random.chance(0.4))
      at = this.#fanOut(this.#addKeyChange(at));
    for (let remaining = random.between(1, 7); remaining > 0; remaining -= 1) {
      const from = random.chance(0.6)
        ? at
        : this.#find(({ kind }) => kind === "stream" || kind === "table")!;
      at = steps[from]!.kind === "stream" ? this.#addStreamStep(from) : this.#addTableStep(from);
    }
    for (const [index, { kind }] of steps.slice().entries()) {
      const isUsed = steps.some(({ from, other }) => from === index || other === index);
      if (isUsed || (kind !== "stream" && kind !== "table")) continue;
      this.#add(kind === "table" ? this.#add(index, "toStream", { kind: "stream" }) : index, "to", {
        kind: "none",
        topic: `out${index}`,
      });
    }
    return steps;
  }

  #fanOut(top: number): number {
    const branchPoints = [top];
    for (let remaining = this.#random.between(2, 3); remaining > 0; remaining -= 1) {
      const from = this.#random.pick(branchPoints);
      branchPoints.push(this.#random.chance(0.6) ? this.#addKeyPreservingStep(from) : from);
      this.#aggregate(this.#add(branchPoints.at(-1)!, "groupByKey", { kind: "groups" }));
    }
    return this.#random.pick(branchPoints);
  }

  #addStreamStep(from: number): number {
    const random = this.#random;
    const parent = this.#steps[from]!;
    if (parent.key !== "string") return this.#addKeyChange(from);
    const isMergeable = (step: Step): boolean =>
      step.kind === "stream" && step.key === parent.key && step.value === parent.value;
    const group = (): number =>
      this.#aggregate(this.#add(from, random.pick(["groupBy", "groupByKey"]), { kind: "groups" }));
    return random.pick([
      () => this.#addKeyPreservingStep(from),
      () => this.#addKeyChange(from),
      () => this.#add(from, "merge", { other: this.#find(isMergeable)! }),
      () =>
        random.chance(0.5)
          ? this.#add(from, "repartition")
          : this.#add(from, "toTable", { kind: "table", ...this.#storeOption() }),
      () => this.#join(from, random.pick(["table", "table", "globalTable"])),
      () => this.#join(from, this.#windowJoinCount < WINDOW_JOINS_MAX ? "stream" : "table"),
      group,
      group,
    ])();
  }

  #addKeyPreservingStep(from: number): number {
    const random = this.#random;
    if (random.chance(0.08)) return this.#join(from, "globalTable");
    if (random.chance(0.4))
      return this.#add(from, random.pick(["filter", "filter", "filterNot", "peek"]));
    if (random.chance(0.75))
      return this.#add(
        from,
        random.pick(["mapValues", "mapValues", "flatMapValues", "processValues"]),
        this.#newValue(),
      );
    const branches = this.#add(from, "split", { kind: "branches" });
    this.#add(branches, "others", { kind: "stream" });
    return this.#add(branches, "some", { kind: "stream" });
  }

  #addKeyChange(from: number): number {
    const operator = this.#random.pick([
      "selectKey",
      "selectKey",
      "selectKey",
      "map",
      "map",
      "flatMap",
      "process",
    ]);
    const store = operator === "process" ? `s${this.#steps.length}` : undefined;
    return this.#add(from, operator, {
      key: "string",
      store,
      ...(operator === "selectKey" ? {} : this.#newValue()),
    });
  }

  #addTableStep(from: number): number {
    const random = this.#random;
    if (this.#steps[from]!.key !== "string" && random.chance(0.5))
      return this.#add(from, "suppress");
    return random.pick([
      () => this.#add(from, random.pick(["filter", "filterNot"]), this.#storeOption()),
      () => this.#add(from, "mapValues", { ...this.#storeOption(), ...this.#newValue() }),
      () => this.#add(from, "toStream", { kind: "stream" }),
      () => this.#join(from, "table"),
      ...(this.#allowsForeignKeys ? [() => this.#joinOnForeignKey(from)] : []),
      () =>
        this.#aggregate(
          this.#add(from, "groupBy", { kind: "tableGroups", key: "string", ...this.#newValue() }),
        ),
    ])();
  }

  #join(from: number, kind: Step["kind"]): number {
    const random = this.#random;
    const parent = this.#steps[from]!;
    const existing = this.#find((step) => step.kind === kind && step.key === parent.key);
    const other =
      existing !== undefined && (parent.key !== "string" || random.chance(0.5))
        ? existing
        : this.#source(kind);
    if (kind !== parent.kind)
      return this.#add(from, random.pick(["join", "leftJoin"]), { other, ...this.#newValue() });
    if (kind === "stream") this.#windowJoinCount += 1;
    const windows =
      kind === "stream"
        ? {
            beforeMs: random.pick([0, 5, 5]),
            afterMs: random.pick([1, 5, 9]),
            graceMs: random.pick([0, 4]),
          }
        : undefined;
    return this.#add(from, random.pick(["join", "leftJoin", "outerJoin"]), {
      other,
      windows,
      ...this.#storeOption(),
      ...this.#newValue(),
    });
  }

  #joinOnForeignKey(from: number): number {
    const random = this.#random;
    // Java cannot suppress a result that also has a parent without windows.
    if (this.#steps[from]!.key !== "string") return this.#join(from, "table");
    const other = random.chance(0.4)
      ? this.#find(({ kind, key }) => kind === "table" && key === "string")!
      : this.#source("table");
    return this.#add(from, random.pick(["join", "leftJoin"]), {
      other,
      hasForeignKey: true,
      ...this.#storeOption(),
      ...this.#newValue(),
    });
  }

  #aggregate(from: number): number {
    const random = this.#random;
    const parent = this.#steps[from]!;
    if (random.chance(0.15)) this.#aggregate(from);
    const graceMs = random.pick([0, 3, 10]);
    const windowed: Partial<Step>[] = [
      { key: 10, windows: { sizeMs: 10, advanceMs: random.pick([10, 4]), graceMs } },
      { key: 6, windows: { differenceMs: 6, graceMs } },
      { key: "session", windows: { inactivityGapMs: 5, graceMs } },
    ];
    const operator = random.pick(
      parent.value === "long" ? ["count", "aggregate"] : ["count", "aggregate", "reduce"],
    );
    const value = {
      count: { value: "long", namesValue: random.chance(0.3) } as const,
      aggregate: this.#newValue(),
    }[operator];
    return this.#add(from, operator, {
      kind: "table",
      ...this.#storeOption(),
      ...value,
      ...(parent.kind === "groups" && random.chance(0.6) ? random.pick(windowed) : {}),
    });
  }

  #source(kind: Step["kind"]): number {
    const topic = `in${kind === "stream" && this.#random.chance(0.3) ? "" : this.#steps.length}`;
    return this.#push({
      operator: kind,
      kind,
      key: "string",
      value: "string",
      topic,
      ...(kind === "stream" ? {} : this.#storeOption()),
    });
  }

  #add(from: number, operator: string, overrides: Partial<Step> = {}): number {
    const { kind, key, value } = this.#steps[from]!;
    return this.#push({ operator, from, kind, key, value, ...overrides });
  }

  #push(step: Omit<Step, "salt">): number {
    const name = this.#random.chance(0.25) ? `n${this.#steps.length}` : undefined;
    return this.#steps.push({ ...step, name, salt: this.#random.below(100) }) - 1;
  }

  #storeOption(): Partial<Step> {
    return this.#random.chance(0.4) ? { store: `s${this.#steps.length}` } : {};
  }

  #newValue(): Partial<Step> {
    return this.#random.chance(0.6) ? { value: "string", namesValue: true } : { value: "json" };
  }

  #find(predicate: (step: Step) => boolean): number | undefined {
    return this.#random.pick(
      [...this.#steps.keys()].filter((index) => predicate(this.#steps[index]!)),
    );
  }
}
