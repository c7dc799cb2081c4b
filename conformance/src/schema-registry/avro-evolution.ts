// Generates an Avro schema together with a later version, which may or may not be compatible. It
// avoids the changes that Naru deliberately resolves unlike Java: a changed scale or time unit,
// records in a union that differ only in their names, and field aliases in a record that was
// renamed without an alias.
import type { SeededRandom } from "@naru/harness/seeded-random";

const DEPTH_MAX = 4;
const defaults = {
  null: null,
  boolean: true,
  int: -7,
  long: 2 ** 53,
  float: 0.5,
  double: 1e-7,
  bytes: "\u00ff\0",
  string: "서울",
};
const primitives = Object.keys(defaults);
const families = [
  ["int", "long", "float", "double"],
  ["bytes", "string"],
];

interface Version {
  readonly type: unknown;
  /** Distinguishes the branches of a union. */
  readonly label: string;
  readonly default?: unknown;
}

type Versions = readonly [before: Version, after: Version];

/** Returns the JSON text of a schema and of its later version. */
export function evolvedAvro(random: SeededRandom): [string, string] {
  const evolution = new Evolution(random);
  const [before, after] = random.chance(0.8) ? evolution.record(0) : evolution.union(0);
  return [JSON.stringify(before.type), JSON.stringify(after.type)];
}

class Evolution {
  readonly #random: SeededRandom;
  #nameCount = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  record(depth: number): Versions {
    const random = this.#random;
    const needsAlias = depth > 0 || random.chance(0.7);
    const names = this.#names({ needsAlias });
    const marker = { name: `id${this.#nameCount}`, type: "int" };
    const fields: [object[], object[]] = [[marker], [marker]];
    for (const name of random.sample(["a", "größe", "constructor", "__proto__"], random.below(5))) {
      const [before, after] = this.#any(depth + 1).map(({ type, default: value }) => ({
        name,
        type,
        default: random.chance(0.8) ? value : undefined,
      }));
      const renamed =
        needsAlias && random.chance(0.15) ? { name: `${name}2`, aliases: [name] } : {};
      if (random.chance(0.85)) fields[0].push(before!);
      if (random.chance(0.9)) fields[1].splice(random.below(4), 0, { ...after, ...renamed });
    }
    const isRecursive = random.chance(0.15);
    return forBothSides((side) => {
      const label = names[side].name;
      const next = isRecursive ? [{ name: "next", type: ["null", label] }] : [];
      const all: { default?: unknown }[] = [...fields[side], ...next];
      const hasDefault = all.every((field) => field === marker || field.default !== undefined);
      const type = { type: "record", ...names[side], fields: all };
      return { label, type, default: hasDefault ? { [marker.name]: 1 } : undefined };
    });
  }

  union(depth: number): Versions {
    const random = this.#random;
    const branches = Array.from({ length: random.between(1, 4) }, () => this.#branch(depth + 1));
    if (random.chance(0.5)) branches.push(forBothSides(() => primitive("null")));
    return forBothSides((side) => {
      const kept = random.sample(
        branches,
        Math.max(1, branches.length - Number(random.chance(0.3))),
      );
      const byLabel = new Map(kept.map((each) => [each[side].label, each[side]]));
      // Naru writes a whole number as `long` rather than as `float`, which could round it.
      if (byLabel.has("long") && !byLabel.has("double")) byLabel.delete("float");
      // A record's value can also fit a map, and Naru writes the first branch that fits.
      const rank = ({ label }: Version): number => Number(label === "map");
      const unique = [...byLabel.values()].sort((a, b) => rank(a) - rank(b));
      if (unique.length === 1 && depth > 0 && random.chance(0.7)) return unique[0]!;
      return { label: "union", type: unique.map(({ type }) => type), default: unique[0]!.default };
    });
  }

  #any(depth: number): Versions {
    return this.#random.chance(0.3) ? this.union(depth) : this.#branch(depth);
  }

  #branch(depth: number): Versions {
    const leaves = [
      () => this.#primitive(),
      () => this.#primitive(),
      () => this.#logical(),
      () => this.#enum(),
      () => this.#fixed(),
    ];
    const parents = [() => this.record(depth), () => this.#collection(depth)];
    return this.#random.pick(depth < DEPTH_MAX ? [...leaves, ...parents, ...parents] : leaves)();
  }

  #primitive(): Versions {
    const before = this.#random.pick(primitives);
    const family = families.find((each) => each.includes(before)) ?? primitives;
    return [
      primitive(before),
      primitive(this.#random.chance(0.4) ? this.#random.pick(family) : before),
    ];
  }

  /** Wraps each logical type in a record, so that a union cannot resolve it to another one. */
  #logical(): Versions {
    const name = `L${this.#nameCount++}`;
    const decimal = { logicalType: "decimal", precision: 28, scale: this.#random.below(9) };
    const type = this.#random.pick([
      { type: "bytes", ...decimal },
      { type: "fixed", name, size: 12, ...decimal },
      { type: "fixed", name, size: 16, logicalType: "uuid" },
      { type: "string", logicalType: "uuid" },
      { type: "int", logicalType: "date" },
      { type: "long", logicalType: "timestamp-millis" },
      { type: "long", logicalType: "timestamp-micros" },
    ]);
    const label = `logical.Has${name}`;
    return forBothSides(() => ({
      label,
      type: { type: "record", name: label, fields: [{ name, type }] },
    }));
  }

  #enum(): Versions {
    const names = this.#names({ needsAlias: true });
    return forBothSides((side) => {
      const symbols = this.#random.sample(["A", "B", "C", "toString"], this.#random.between(3, 4));
      const fallback = this.#random.pick([undefined, symbols[1]]);
      return {
        label: names[side].name,
        type: { type: "enum", ...names[side], symbols, default: fallback },
        default: symbols[0],
      };
    });
  }

  #fixed(): Versions {
    const names = this.#names({ needsAlias: true });
    return forBothSides((side) => {
      const size = this.#random.chance(0.05) ? 0 : 2;
      return {
        label: names[side].name,
        type: { type: "fixed", ...names[side], size },
        default: "\u00fe".repeat(size),
      };
    });
  }

  #collection(depth: number): Versions {
    const label = this.#random.pick(["array", "map"]);
    const elements = this.#any(depth + 1);
    return forBothSides((side) => {
      const { type, default: item } = elements[side];
      return label === "map"
        ? { label, type: { type: label, values: type }, default: { key: item } }
        : { label, type: { type: label, items: type }, default: item === undefined ? [] : [item] };
    });
  }

  #names({ needsAlias }: { needsAlias: boolean }): [{ name: string }, { name: string }] {
    const name = `shop.T${this.#nameCount++}`;
    const renamed = { name: `new.${name}b`, aliases: needsAlias ? [name] : [] };
    const before = { name, aliases: needsAlias ? [renamed.name] : [] };
    return [before, this.#random.chance(0.15) ? renamed : { name }];
  }
}

function primitive(label: string): Version {
  return { label, type: label, default: defaults[label as keyof typeof defaults] };
}

function forBothSides(create: (side: 0 | 1) => Version): Versions {
  return [create(0), create(1)];
}
