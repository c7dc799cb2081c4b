import { SeededRandom } from "@naru/harness/seeded-random";

const primitives = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"];
const DEPTH_MAX = 3;

interface GeneratedType {
  readonly type: unknown;
  /** A valid default value, if the type has one. */
  readonly sample: unknown;
  /** Distinguishes the branches of a union. */
  readonly label: string;
}

/** Returns two Avro schemas that differ in a few of their random choices. */
export function avroPair(random: SeededRandom): [string, string] {
  const seed = random.below(2 ** 32);
  const generate = (): string => JSON.stringify(new AvroGenerator(random).generate(seed, 0).type);
  return [generate(), generate()];
}

class AvroGenerator {
  readonly #mutations: SeededRandom;
  readonly #names: string[] = [];

  constructor(mutations: SeededRandom) {
    this.#mutations = mutations;
  }

  /** Each type has its own seed, so that a mutation leaves its siblings unchanged. */
  generate(seed: number, depth: number): GeneratedType {
    const random = new SeededRandom(seed);
    const child = (): GeneratedType => this.generate(random.below(2 ** 32), depth + 1);
    const leaves =
      depth === 0 ? [] : ["primitive", "primitive", "primitive", "enum", "fixed", "reference"];
    const parents = depth === DEPTH_MAX ? [] : ["record", "record", "union", "array", "map"];
    const label = this.#pick(random, [...leaves, ...parents]);
    if (label === "array") return { label, type: { items: child().type, type: label }, sample: [] };
    if (label === "map")
      return { label, type: { type: label, values: child().type, x: 1.5 }, sample: {} };
    if (label === "union") {
      const children = Array.from({ length: this.#pick(random, [0, 1, 2, 2, 3, 4]) }, child);
      const branches = children.filter(
        (each, index) =>
          typeof each.type !== "string" ||
          children.findIndex((other) => other.label === each.label) === index,
      );
      // Java's parser cannot check a default against a record that it is still parsing.
      const hasSamples = branches.every(({ sample }) => sample !== undefined);
      const sample = branches.at(hasSamples ? -1 : 0)?.sample;
      return { label, type: branches.flatMap(({ type }) => type), sample };
    }
    if (label === "primitive" || label === "reference") return this.#leaf(random, label);
    return this.#namedType(random, label, child);
  }

  #leaf(random: SeededRandom, kind: string): GeneratedType {
    const label = this.#pick(
      random,
      kind === "reference" && this.#names.length > 0 ? this.#names : primitives,
    );
    const sample = [null, true, 1, 2 ** 40, 0.5, 1e-7, "\u00ff", 'a"\n'][primitives.indexOf(label)];
    const annotated = {
      type: label,
      // Apache Avro accepts a change between two logical types, which Naru rejects.
      logicalType: this.#pick(random, [undefined, "custom", "timestamp-millis"]),
    };
    return { label, sample, type: sample !== undefined && random.chance(0.2) ? annotated : label };
  }

  #namedType(random: SeededRandom, type: string, child: () => GeneratedType): GeneratedType {
    const id = random.below(1e6);
    const name = this.#pick(random, [`A${id}`, `B${id}`]);
    const namespace = this.#pick(random, ["a", "a.b", "", undefined]);
    const aliases = this.#pick(random, [undefined, [`A${id}`, `B${id}`], [`a.A${id}`]]);
    const head = {
      aliases,
      custom: this.#pick(random, [undefined, { b: 1, a: [] }]),
      doc: "d",
      namespace,
      name,
      type,
    };
    const label = `${namespace}.${name}`;
    if (namespace) this.#names.push(label);
    if (type === "fixed")
      return { label, sample: "a", type: { ...head, size: this.#pick(random, [1, 2]) } };
    if (type === "enum") {
      const symbols = ["X", ...["Y", "Z"].filter(() => this.#pick(random, [true, false]))];
      return {
        label,
        sample: "X",
        type: { ...head, default: this.#pick(random, [undefined, "X"]), symbols },
      };
    }
    const fields = Array.from({ length: this.#pick(random, [0, 1, 2, 3, 4]) }, (_, index) => {
      const { type, sample } = child();
      const [name, alias] = this.#pick(random, [
        [`f${index}`, `g${index}`],
        [`g${index}`, `f${index}`],
      ]);
      return {
        aliases: this.#mutations.chance(0.005) ? ["f0"] : this.#pick(random, [undefined, [alias]]),
        order: this.#pick(random, [undefined, "ascending", "ignore"]),
        default:
          sample !== undefined && this.#mutations.chance(0.01)
            ? "mismatch"
            : this.#pick(random, [undefined, sample]),
        name,
        type,
      };
    });
    return { label, sample: undefined, type: { fields, ...head } };
  }

  #pick<Item>(random: SeededRandom, items: readonly Item[]): Item {
    const shared = random.pick(items);
    return this.#mutations.chance(0.06) ? this.#mutations.pick(items) : shared;
  }
}
