import assert from "node:assert/strict";
import { avroRecordBody, registryTest, SimulatedRegistry } from "./simulated-registry.ts";

const REGISTER = "POST /subjects/s/versions";
const [first, second] = [avroRecordBody("R", "a", "b"), avroRecordBody("R", "a")];

registryTest("a schema has one id under every subject, regardless of whitespace", async (r) => {
  await r.expect(REGISTER, { id: 1, version: 1 }, first);
  await r.expect(REGISTER, { id: 2, version: 2 }, second);
  await r.expect(
    REGISTER,
    { id: 1, version: 1 },
    { schema: `\ufeff${first.schema.replaceAll(",", ",\r\n")}` },
  );
  await r.expect("POST /subjects/a%2Fb%20%2525/versions", { id: 2, version: 1 }, second);
  await r.expect("GET /subjects", ["a/b %25", "s"]);
  await r.expect("GET /subjects?offset=1&limit=1", ["s"]);
  await r.expect("GET /schemas/ids/2/subjects", ["s", "a/b %25"]);
  await r.expect("GET /schemas/ids/1?subject=&fetchMaxId=True", { ...first, maxId: 2 });
  await r.expect("GET /subjects/s/versions/-1/schema", { name: "R" });
  const { guid } = await r.send("POST /subjects/s", first);
  await r.expect(`GET /schemas/guids/${String(guid)}`, first);
  await r.rejects("POST /subjects/s", 40403, avroRecordBody("Other"));
  await r.rejects("POST /subjects/none", 40401, first);
  await r.rejects("GET /subjects/s/versions/3", 40402);
  await r.rejects("GET /subjects/s/versions/0", 42202);
});

registryTest("equal text with another type or other metadata gets another id", async (r) => {
  const schema = '{"type":"string","title":"t"}';
  const metadata = { properties: { major: "1" } };
  await r.expect(REGISTER, { id: 1 }, { schema });
  await r.expect("POST /subjects/j/versions", { id: 2 }, { schema, schemaType: "JSON" });
  await r.rejects(REGISTER, 40901, { schema, schemaType: "JSON" });
  await r.expect(REGISTER, { id: 3, schema, metadata }, { metadata });
  await r.expect(REGISTER, { id: 4, metadata }, { schema: '"bytes"' });
  await r.expect("GET /subjects/s/metadata?key=major&value=1", { id: 4 });
  await r.expect("PUT /config/s", {}, { compatibilityGroup: "major" });
  await r.rejects(REGISTER, 40901, first);
  await r.expect(REGISTER, { id: 5 }, { ...first, metadata: { properties: { major: "2" } } });
});

/** Returns a schema with these keys in a default and a property, as 68c72ddd normalized it. */
function withKeys(keys: string): { schema: string } {
  const entries = Object.fromEntries(Array.from(keys, (key) => [key, 1]));
  const field = { name: "f", type: { type: "map", values: "int" }, default: entries };
  return {
    schema: JSON.stringify({ name: "R", type: "record", fields: [field], p: [{ entries }] }),
  };
}

registryTest("normalize ignores the order of keys in Avro properties and defaults", async (r) => {
  const stored = { id: 1, ...withKeys("abc") };
  await r.expect(`${REGISTER}?normalize=true`, stored, withKeys("cba"));
  await r.expect(`${REGISTER}?normalize=true`, stored, withKeys("bca"));
  await r.expect("POST /subjects/other/versions?normalize=true", stored, withKeys("acb"));
  await r.expect(REGISTER, { id: 2 }, withKeys("cba"));
});

registryTest("schemas that an earlier release normalized keep their ids", async (r) => {
  const schemas = ["cba", "abc", "bca"].map(withKeys);
  await r.expect("PUT /mode", {}, { mode: "IMPORT" });
  for (const [at, each] of schemas.entries()) await r.expect(REGISTER, {}, { ...each, id: at + 1 });
  await r.expect("PUT /mode", {}, { mode: "READWRITE" });

  for (const [at, each] of schemas.entries())
    for (const path of ["s/versions", "s", `new-${at}/versions`])
      await r.expect(`POST /subjects/${path}?normalize=true`, { id: at + 1, ...each }, each);
});

const timeBody = (unit: string, owner?: string) => ({
  schema: JSON.stringify({ type: "long", logicalType: `timestamp-${unit}`, owner }),
});

registryTest("a changed time unit is rejected at every level except NONE", async (r) => {
  await r.expect(REGISTER, { version: 1 }, timeBody("millis"));
  for (const level of ["BACKWARD", "FORWARD", "FULL"]) {
    for (const compatibility of [level, `${level}_TRANSITIVE`]) {
      await r.expect("PUT /config/s", {}, { compatibility });
      await r.rejects(REGISTER, 40901, timeBody("micros"));
    }
  }
});

registryTest("a history with a changed time unit loads, and can continue", async (r, cluster) => {
  await r.expect("PUT /config/s", {}, { compatibility: "NONE" });
  for (const unit of ["millis", "micros"]) await r.expect(REGISTER, {}, timeBody(unit));
  await r.expect("PUT /config/s", {}, { compatibility: "BACKWARD" });

  const restarted = await SimulatedRegistry.start(cluster, "restarted");
  await restarted.expect(REGISTER, { version: 1 }, timeBody("millis"));
  await restarted.expect(REGISTER, { version: 2 }, timeBody("micros"));
  await restarted.expect(REGISTER, { version: 3 }, timeBody("micros", "shop"));
});

registryTest("an unchanged schema with the next version number gets its own id", async (r) => {
  const numbered = (version: number) => ({
    metadata: { properties: { "confluent:version": String(version) } },
  });
  await r.expect(REGISTER, { id: 1 }, first);
  await r.expect(REGISTER, { id: 2, version: 2, ...numbered(2) }, { ...first, version: 2 });
  await r.expect(REGISTER, { id: 2, version: 2 }, { ...first, version: 2 });
  await r.rejects(REGISTER, 42201, { ...first, version: 4 });

  await r.expect(REGISTER, { id: 1 }, first);
  await r.expect("POST /subjects/other/versions", { id: 1 }, { ...first, version: 1 });
  for (const id of [1, 2])
    await r.expect("POST /subjects/s", { id }, { ...first, ...numbered(id) });

  await r.expect(REGISTER, { id: 3, ...numbered(3) }, second);
  await r.expect(REGISTER, { id: 3 }, { ...second, metadata: {} });
});

registryTest("a null mode clears the mode", async (r) => {
  for (const path of ["/mode", "/mode/s"]) {
    await r.expect(`PUT ${path}`, {}, { mode: "READONLY" });
    await r.rejects(`PUT ${path}`, 42204, { mdoe: "READONLY" });
    await r.expect(`PUT ${path}`, { mode: null }, { mode: null });
    await r.expect(`GET ${path}?defaultToGlobal=true`, { mode: "READWRITE" });
  }
  await r.rejects("GET /mode/s", 40409);
});

registryTest("a list of schemas includes the aliases with its prefix on request", async (r) => {
  const aliasesIn = async (query: string): Promise<unknown[]> =>
    Object.values(await r.send(`GET /schemas?${query}`)).map((each) => Object(each).aliases);
  await r.expect(REGISTER, {}, first);
  for (const name of ["b", "a"]) await r.expect(`PUT /config/${name}`, {}, { alias: "s" });

  assert.deepEqual(await aliasesIn("aliases=true"), [["a", "b"]]);
  assert.deepEqual(await aliasesIn("aliases=true&subjectPrefix=a"), [["a"]]);
  assert.deepEqual(await aliasesIn("subjectPrefix=a"), []);
  assert.deepEqual(await aliasesIn(""), [undefined]);
});

registryTest("the compatibility level selects the direction and versions to check", async (r) => {
  const check = "POST /compatibility/subjects/s/versions";
  await r.expect(`${check}/latest`, { is_compatible: true }, first);
  await r.rejects(`${check}/1`, 40402, first);
  await r.rejects("GET /config/s", 40408);
  await r.expect("PUT /config/s", { compatibility: "NONE" }, { compatibility: "none" });
  for (const schema of ['"string"', '"long"']) await r.expect(REGISTER, {}, { schema });
  const accepted = {
    BACKWARD: ["long", "double"],
    FORWARD: ["int", "long"],
    FULL: ["long"],
    BACKWARD_TRANSITIVE: [] as string[],
  };
  for (const [compatibility, types] of Object.entries(accepted)) {
    await r.expect("PUT /config/s", {}, { compatibility });
    for (const type of ["int", "long", "double"])
      await r.expect(check, { is_compatible: types.includes(type) }, { schema: `"${type}"` });
  }
  await r.rejects(check, 42201, { schema: "{" });
  await r.expect(`${check}?verbose=true`, { is_compatible: false }, { schema: "{" });
  await r.expect("DELETE /config/s", { compatibilityLevel: "BACKWARD_TRANSITIVE" });
  await r.expect("GET /config/s?defaultToGlobal=true", { compatibilityLevel: "BACKWARD" });
});

registryTest("a rejection names the field, the rule and a fix", async (r) => {
  await r.expect(REGISTER, {}, second);
  const { message } = await r.send(REGISTER, first);
  assert.match(
    String(message),
    /READER_FIELD_MISSING_DEFAULT_VALUE at \/b .*Give the field a default/,
  );
});

registryTest("normalization, aliases and validation follow the configuration", async (r) => {
  const json = (schema: object): object => ({ schemaType: "JSON", schema: JSON.stringify(schema) });
  await r.expect(REGISTER, { id: 1 }, json({ type: "object", title: "t" }));
  await r.rejects("POST /subjects/s", 40403, json({ title: "t", type: "object" }));
  await r.expect("PUT /config", {}, { normalize: true, compatibilityPolicy: "LENIENT" });
  await r.expect("PUT /config/other", {}, { alias: "s" });
  await r.expect(
    "POST /subjects/other",
    { subject: "s", id: 1 },
    json({ title: "t", type: "object" }),
  );
  await r.expect(REGISTER, { id: 2 }, json({ properties: { a: { type: "string" } } }));
  await r.rejects("POST /subjects/old/versions", 42201, avroRecordBody("a-b"));
  await r.expect("PUT /config/old", {}, { validateNewSchemas: false });
  await r.expect("POST /subjects/old/versions", { id: 3 }, avroRecordBody("a-b"));
});

registryTest(
  "a soft delete keeps the id readable, and a permanent delete removes it",
  async (r) => {
    for (const body of [first, second]) await r.expect(REGISTER, {}, body);
    await r.expect("PUT /config/s", {}, { compatibility: "NONE" });
    await r.rejects("DELETE /subjects/s?permanent=true", 40405);
    await r.rejects("DELETE /subjects/s/versions/2?permanent=true", 40407);
    await r.expect("DELETE /subjects/s/versions/latest", 2);
    await r.rejects("DELETE /subjects/s/versions/2", 40406);
    await r.expect("GET /subjects/s/versions?deletedAsNegative=true", [1, -2]);
    await r.expect("GET /schemas/ids/2", second);
    await r.expect(REGISTER, { id: 2, version: 3 }, second);
    await r.expect("DELETE /subjects/s", [1, 3]);
    await r.rejects("DELETE /subjects/s", 40404);
    await r.expect("GET /subjects", []);
    await r.expect("GET /subjects?deletedOnly=true", ["s"]);
    await r.expect("DELETE /subjects/s?permanent=true", [1, 3]);
    await r.rejects("GET /schemas/ids/2", 40403);
    await r.rejects("GET /config/s", 40408);
    await r.expect(REGISTER, { id: 3, version: 1 }, first);
  },
);

registryTest("references resolve, and protect their targets from deletion", async (r) => {
  const body = { schema: '["R"]', references: [{ name: "R", subject: "s", version: -1 }] };
  const inlined = { schema: `[${first.schema}]` };
  await r.rejects("POST /subjects/u/versions", 42201, body);
  await r.expect(REGISTER, {}, first);
  await r.expect(
    "POST /subjects/u/versions",
    { references: [{ name: "R", subject: "s", version: 1 }] },
    body,
  );
  await r.expect("GET /schemas/ids/2?format=resolved", inlined);
  await r.expect("POST /subjects/u", { id: 2 }, inlined);
  await r.expect("GET /subjects/s/versions/1/referencedby", [2]);
  await r.rejects("DELETE /subjects/s", 42206);
  for (const subject of ["u", "s"]) await r.expect(`DELETE /subjects/${subject}`, [1]);
  await r.rejects("DELETE /subjects/s?permanent=true", 42206);
});

registryTest("IMPORT keeps ids, versions and text, and READONLY rejects changes", async (r) => {
  const imported = { schema: `${first.schema}\n`, id: 40, version: 7 };
  await r.rejects(REGISTER, 42205, imported);
  await r.expect("PUT /mode", {}, { mode: "IMPORT" });
  await r.expect(REGISTER, imported, imported);
  for (const overrides of [{}, { id: 40 }, { id: 41, version: 7 }])
    await r.rejects(REGISTER, 42205, { ...second, ...overrides });
  await r.expect("PUT /mode", {}, { mode: "READONLY" });
  await r.expect(REGISTER, { id: 40 }, first);
  await r.rejects(REGISTER, 42205, second);
  await r.rejects("DELETE /subjects/s", 42205);
  await r.rejects("PUT /mode", 42205, { mode: "IMPORT" });
  await r.rejects("GET /mode/s", 40409);
  await r.expect("PUT /mode/s", {}, { mode: "READWRITE" });
  await r.expect(REGISTER, { id: 41, version: 8 }, second);
});

registryTest(
  "IMPORT purges the soft-deleted versions of its subject, and of no other",
  async (r) => {
    for (const subject of ["s", "kept"]) {
      await r.expect(`POST /subjects/${subject}/versions`, { id: 1 }, first);
      await r.expect(`DELETE /subjects/${subject}`, [1]);
    }

    await r.expect("PUT /mode/s", {}, { mode: "IMPORT" });
    await r.rejects("GET /subjects/s/versions?deleted=true", 40401);
    await r.expect("GET /subjects/kept/versions?deleted=true", [1]);
  },
);

registryTest("invalid, oversized and unsupported requests are rejected", async (r) => {
  for (const field of [
    { schema: {} },
    { schema: "" },
    { schemaType: "XML" },
    { references: [1] },
    { id: 1.5 },
    { version: 9 },
  ])
    await r.rejects(REGISTER, 42201, { ...first, ...field });
  await r.rejects(REGISTER, 400, [first]);
  for (const length of [999_990, 3_000_000])
    await r.rejects(REGISTER, 42209, avroRecordBody("R", "a".repeat(length - 70)));
  for (const subject of [":.prod:s", "__GLOBAL", "a%00"])
    await r.rejects(`POST /subjects/${subject}/versions`, 42208, first);
  await r.rejects("PUT /config", 42203, { compatibility: "SIDEWAYS" });
  await r.rejects("PUT /config", 42205, { defaultRuleSet: {} });
  await r.rejects("PUT /mode", 42204, { mode: "FORWARD" });
  await r.expect("GET /exporters", {
    error_code: 404,
    message: "The exporters API is not supported.",
  });
  for (let version = 0; version <= 33; version += 1) {
    const references = version === 0 ? [] : [{ name: "a", subject: "s", version }];
    await r.expect(REGISTER, version < 33 ? {} : { error_code: 42201 }, {
      schema: '"int"',
      references,
    });
  }
});

registryTest("web pages cannot use the registry", async (r) => {
  for (r.headers of [{ origin: "https://example.com" }, { host: "example.com:8081" }])
    await r.rejects("GET /subjects", 40301);
});

registryTest(
  "a read-only user can register only schemas that already exist",
  async (open, cluster) => {
    await open.expect(REGISTER, {}, first);
    const r = await SimulatedRegistry.start(cluster, "secure", {
      authenticate: (_, password) => (password === "a:b" ? "read" : undefined),
    });
    await r.expect("GET /", {});
    await r.rejects("GET /subjects", 401);
    r.headers = { authorization: `Basic ${btoa("bob:a:b")}` };
    await r.expect(REGISTER, { id: 1 }, first);
    await r.rejects(REGISTER, 40301, second);
    await r.rejects("DELETE /subjects/s", 40301);
    await r.rejects("PUT /mode", 40301, { mode: "READONLY" });
  },
);

registryTest("a user can be authorized per operation and per subject", async (open, cluster) => {
  const granted = new Set(["register s", "configure mine", "delete mine"]);
  const r = await SimulatedRegistry.start(cluster, "secure", {
    authenticate:
      () =>
      async ({ operation, subject }) =>
        granted.has(`${operation} ${subject}`),
  });
  r.headers = { authorization: `Basic ${btoa("bob:secret")}` };
  await r.expect(REGISTER, { id: 1 }, first);
  await r.rejects("POST /subjects/other/versions", 40301, first);
  await r.expect("PUT /config/mine", {}, { alias: "s" });
  for (const path of ["subjects/s", "subjects/s/versions/1", "subjects/mine", "config", "mode"])
    await r.rejects(`DELETE /${path}`, 40301);
  for (const path of ["config", "config/s"]) await r.rejects(`PUT /${path}`, 40301, {});
  await r.rejects("PUT /mode/mine", 40301, { mode: "IMPORT" });
  await open.expect("PUT /mode?force=true", {}, { mode: "IMPORT" });
  await r.rejects(REGISTER, 40301, { ...second, id: 7 });
  granted.add("delete s");
  await r.expect("DELETE /subjects/s", [1]);
});

registryTest("a subject inherits each global setting that it does not override", async (r) => {
  const global = {
    compatibilityPolicy: "LENIENT",
    compatibilityGroup: "major",
    validateNewSchemas: false,
  };
  const own = { compatibilityLevel: "FULL", normalize: false };
  await r.expect("PUT /config", {}, { ...global, normalize: true });
  await r.expect("PUT /config/s", {}, own);
  assert.deepEqual(await r.send("GET /config/s"), own);
  assert.deepEqual(await r.send("GET /config/s?defaultToGlobal=true"), { ...global, ...own });
  await r.expect(REGISTER, { id: 1 }, avroRecordBody("invalid-name"));
  await r.expect("PUT /config", {}, { compatibility: "FORWARD" });
  await r.expect("PUT /config/other", {}, { normalize: false });
  await r.expect("GET /config/other", { compatibilityLevel: "FORWARD" });
});

registryTest(
  "a GUID hashes metadata and rules as Confluent does, and GUIDs from earlier releases still resolve",
  async (r) => {
    const body = {
      schema: '"int"',
      metadata: { sensitive: ["b"], properties: { b: "2", a: "1" }, tags: { f: ["Y", "X"] } },
      ruleSet: {
        domainRules: [
          { disabled: true, params: { k: "v" }, type: "ENCRYPT", name: "d", doc: null },
        ],
        migrationRules: [{ expr: "$", mode: "UPGRADE", name: "m" }],
      },
    };
    // The MD5 of '"int"\x01fXYa1b2b\x01mTRANSFORMUPGRADE$dTRANSFORMWRITEREADENCRYPTkv\x01'.
    const guid = "ed17d0ca-de29-73ee-c10d-f6620afa80eb";
    const ofEarlierRelease = "483e3eb8-0fa8-b9f6-c648-9439a928caf6";
    const routes = [guid, ofEarlierRelease].map((each) => `GET /schemas/guids/${each}`);
    await r.expect(REGISTER, { guid }, body);
    await r.expect("DELETE /subjects/s", [1]);
    for (const route of routes) await r.expect(route, body);
    await r.expect("DELETE /subjects/s?permanent=true", [1]);
    for (const route of routes) await r.rejects(route, 40403);
  },
);
