// Registers random graphs of references in random order, through the REST API and through a serde.
import assert from "node:assert/strict";
import { posix } from "node:path";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { recordHeaders } from "@naru/client";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { bySize } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import { avro, jsonSchema, SchemaRegistryClient } from "@naru/schema-registry/serdes";
import { record } from "../../src/serdes/codec.fixture.ts";

const broker = await startBroker({ memory: true });
const server = await startSchemaRegistry({
  bootstrapServers: broker.bootstrapServers,
  logger: silentLogger,
});
after(async () => {
  for (const each of [server, broker]) await each[Symbol.asyncDispose]();
});
const registry = new SchemaRegistryClient(server.url);
const contextOf = (topic: string) => ({ topic, isKey: false, headers: recordHeaders([]) });
const members = (items: readonly unknown[]) =>
  Object.fromEntries(items.map((item, index) => [`f${index}`, item]));

/** Every schema has its own copy of one shared type, as generators write them. */
const formats = {
  AVRO: {
    create: avro,
    nameOf: (path: string) => path.replaceAll("/", "."),
    refOf: (_from: string, to: string) => to,
    schemaOf: (name: string, refs: string[]) =>
      record(name, { ...members(refs), shared: record("all.Shared", { n: "int" }) }),
  },
  JSON: {
    create: jsonSchema,
    nameOf: (path: string) => `${path}.json`,
    refOf: (from: string, to: string) => posix.relative(posix.dirname(from), to),
    schemaOf: (_name: string, refs: string[]) => ({
      properties: {
        ...members(refs.map(($ref) => ({ $ref }))),
        shared: { $id: "urn:shared", properties: { n: { type: "integer" } } },
      },
      additionalProperties: false,
    }),
  },
};

interface Node {
  readonly name: string;
  readonly schema: object;
  readonly value: object;
  /** Has a wrong type at the end of a chain of references. */
  readonly invalid: object;
}

async function registerGraph(
  schemaType: keyof typeof formats,
  random: SeededRandom,
): Promise<Node[]> {
  const { nameOf, refOf, schemaOf } = formats[schemaType];
  const nodes: Node[] = [];
  for (let left = random.between(3, 6); left > 0; left -= 1) {
    const directory = left === 1 ? "" : random.pick(["", "a/", "a/b/", "c/"]);
    const name = nameOf(`${directory}T${random.below(1e9)}`);
    const used = random.sample(nodes, Math.min(nodes.length, random.between(1, 3)));
    const references = used.map((to) => ({
      name: refOf(name, to.name),
      subject: to.name,
      version: 1,
    }));
    const schema = schemaOf(
      name,
      references.map((each) => each.name),
    );
    await registry.request("POST", `/subjects/${encodeURIComponent(name)}/versions`, {
      schemaType,
      schema: JSON.stringify(schema),
      references: random.sample(references, references.length),
    });
    const value = { ...members(used.map((each) => each.value)), shared: { n: left } };
    nodes.push({
      name,
      schema,
      value,
      invalid: used[0] ? { ...value, f0: used[0].invalid } : { shared: { n: "x" } },
    });
  }
  return nodes;
}

for (const type of ["AVRO", "JSON"] as const) {
  test(`${type} references are usable in any order`, async () => {
    const { create } = formats[type];
    for (const seed of seedsOfTest({
      first: 1,
      count: bySize({ small: 2, medium: 4, large: 12 }),
    })) {
      const random = new SeededRandom(seed);
      const nodes = await registerGraph(type, random);
      const { name, schema, value, invalid } = nodes.pop()!;
      const references = random.sample(nodes, nodes.length);
      const context = contextOf(name);
      const serdes = [{ subject: name }, { schema, references }].map((options) =>
        create(registry, { ...options, jsonFailInvalidSchema: true }),
      );
      for (const writer of serdes) {
        const bytes = (await writer.serialize(value, context)) as Buffer;
        for (const reader of serdes)
          assert.deepEqual(await reader.deserialize(bytes, context), value, `seed ${seed}`);
        assert.throws(() => writer.serialize(invalid, context), /f0\.shared\.n is a string/);
      }
    }
  });
}

test("two Avro references may have the same name", async () => {
  const register = (subject: string, schema: object, used?: string) =>
    registry.request("POST", `/subjects/${subject}/versions`, {
      schema: JSON.stringify(schema),
      references: used && [{ name: "types", subject: used, version: 1 }],
    });
  await register("inner", record("Inner", { n: "int" }));
  await register("middle", record("Middle", { inner: "Inner" }), "inner");
  await register("outer-value", ["null", "Middle"], "middle");
  const bytes = await avro(registry).serialize({ inner: { n: 2 } }, contextOf("outer"));
  assert.equal((bytes as Buffer).toString("hex", 5), "0204");
});
