// Generates random data without a schema. A serde then filters out data that its schema rejects.
import type { SeededRandom } from "@naru/harness/seeded-random";

/** Returns a payload of small numbers, which are valid as lengths, counts and branch indexes. */
export function avroPayload(random: SeededRandom): number[] {
  return Array.from({ length: 400 }, () => random.pick([0, 0, 0, 2, 2, 4, 6]));
}

/** Returns fields of all wire types. Every length fits in one byte. */
export function protobufPayload(random: SeededRandom, depth = 0): number[] {
  return random.sample([1, 2, 3, 4, 5, 15], random.below(4 - depth)).flatMap((number) => {
    const inner = protobufPayload(random, depth + 1);
    const tag = 8 * number;
    return random.pick([
      [tag, random.below(4)],
      [tag + 1, ...Buffer.alloc(8, 1)],
      [tag + 2, inner.length, ...inner],
      [tag + 3, ...inner, tag + 4],
      [tag + 5, ...Buffer.alloc(4, 1)],
    ]);
  });
}

/** Returns a JSON value whose objects have at most the properties `a` and `b-c`. */
export function jsonValue(random: SeededRandom, depth = 0): unknown {
  if (random.chance(0.3 + 0.3 * depth)) return random.pick([null, true, 1, 0.5, "x", "y"]);
  const entries = random
    .sample(["a", "b-c"], random.below(3))
    .map((key) => [key, jsonValue(random, depth + 1)] as const);
  return random.chance(0.5) ? Object.fromEntries(entries) : entries.map(([, value]) => value);
}

/** Returns a JSON Schema that some results of `jsonValue` match. */
export function randomJsonSchema(random: SeededRandom, depth = 0): object {
  const inner = (): object => randomJsonSchema(random, depth + 1);
  const member = (): object => (random.chance(0.15) ? { $ref: "#" } : inner());
  const leaves = [
    () => ({ type: random.sample(["null", "boolean", "integer", "number", "string"], 2) }),
    () => ({ type: "string", nullable: true }),
    () => ({ enum: ["x", 1, null] }),
    () => ({ const: "y" }),
  ];
  const parents = [
    () => ({ type: "object", properties: { a: member(), "b-c": member() }, required: ["a"] }),
    () => ({ type: ["object", "null"], additionalProperties: member() }),
    () => ({ type: "array", items: member() }),
    () => ({ type: "array", items: [inner(), inner()], minItems: 1, additionalItems: false }),
    () => ({ [random.pick(["anyOf", "oneOf"])]: [inner(), inner()] }),
    () => ({
      allOf: ["a", "b-c"].map((key) => ({
        type: "object",
        properties: { [key]: member() },
        required: [key],
      })),
    }),
  ];
  return random.pick<() => object>(random.chance(0.4 * depth) ? leaves : parents)();
}
