import assert from "node:assert/strict";
import { test } from "node:test";
import { RestClient, SchemaLookups } from "@naru/schema-registry/tools";
import { avroRecordBody, registryTest, type SimulatedRegistry } from "./simulated-registry.ts";

/** Registers a JSON Schema with references to subjects, and returns the error message. */
async function register(
  registry: SimulatedRegistry,
  subject: string,
  { uses = [] as string[], title = "" } = {},
): Promise<string> {
  const { message = "" } = await registry.send(`POST /subjects/${subject}/versions`, {
    schemaType: "JSON",
    schema: JSON.stringify({ title }),
    references: uses.map((used, at) => ({ name: `${used}-${at}`, subject: used, version: 1 })),
  });
  return message as string;
}

registryTest("references are limited to 32 levels", async (r) => {
  await register(r, "s0");
  for (let level = 1; level <= 32; level += 1)
    assert.equal(await register(r, `s${level}`, { uses: [`s${level - 1}`] }), "");
  assert.match(await register(r, "s33", { uses: ["s32"] }), /32 levels/);
});

registryTest("references are limited to 500 schemas and 4,000,000 characters", async (r) => {
  await register(r, "small");
  await register(r, "large", { title: "a".repeat(499_900) });
  for (const [subject, countMax] of Object.entries({ small: 500, large: 8 })) {
    const uses = Array.from({ length: countMax }, () => subject);
    assert.equal(await register(r, `most-${subject}`, { uses }), "");
    assert.match(await register(r, "more", { uses: [...uses, subject] }), /exceed the limit/);
  }
});

registryTest("a subject has at most 1,000 characters, and a type name 512", async (r) => {
  assert.equal(await register(r, "s".repeat(1_000)), "");
  assert.match(await register(r, "s".repeat(1_001)), /1000/);
  await r.expect("POST /subjects/a/versions", { version: 1 }, avroRecordBody("R".repeat(512)));
  await r.rejects("POST /subjects/b/versions", 42201, avroRecordBody("R".repeat(513)));
});

test("a cache evicts its oldest entry beyond maxSchemasPerSubject", async () => {
  const client = new RestClient({ url: "http://localhost", maxSchemasPerSubject: 2 });
  const cache = new SchemaLookups(client).createCache<number, number>();
  const loaded: number[] = [];
  for (const id of [1, 2, 1, 3, 2, 1]) await cache.get(id, async () => loaded.push(id));
  assert.deepEqual(loaded, [1, 2, 3, 1]);
});
