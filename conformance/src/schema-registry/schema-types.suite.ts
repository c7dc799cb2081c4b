// Prints the values that the serdes return as literals, and compiles them against the types from
// `naru schema types` and the inferred types. A copy with one wrong member must not compile.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { startBroker } from "@naru/broker";
import { recordHeaders } from "@naru/client";
import { naruCommand } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { startSchemaRegistry } from "@naru/schema-registry";
import {
  avro,
  jsonSchema,
  protobuf,
  SchemaRegistryClient,
  type SchemaRegistryError,
  type SchemaType,
} from "@naru/schema-registry/serdes";
import type { Suite, SuiteContext } from "../runner/suite.ts";
import { evolvedAvro } from "./avro-evolution.ts";
import { protobufPair } from "./protobuf-pairs.ts";
import { avroPayload, jsonValue, protobufPayload, randomJsonSchema } from "./random-values.ts";

const SCHEMA_COUNT = { short: 50, long: 500 };
const PAYLOADS_PER_SCHEMA = 50;
const LIMIT_MS = 600_000;
const nodeModules = path.join(import.meta.dirname, "../../../node_modules");

interface Format {
  readonly serde: typeof avro;
  readonly schema: (random: SeededRandom) => string;
  readonly payload: (random: SeededRandom) => Iterable<number>;
  /** The types that a value must have, apart from the generated output type. */
  readonly types: (name: string) => string[];
}

const formats: Record<SchemaType, Format> = {
  AVRO: {
    serde: avro,
    schema: (random) => evolvedAvro(random)[0],
    payload: avroPayload,
    types: (name) => [
      `generated.${name}Input`,
      `naru.AvroInput<typeof ${name}>`,
      `naru.AvroOutput<typeof ${name}>`,
    ],
  },
  PROTOBUF: {
    serde: protobuf,
    schema: (random) => protobufPair(random)[0],
    payload: (random) => [0, ...protobufPayload(random)],
    types: (name) => [`generated.${name}Input`, `naru.ProtobufInput<generated.${name}>`],
  },
  JSON: {
    serde: jsonSchema,
    schema: (random) => JSON.stringify(randomJsonSchema(random)),
    payload: (random) => Buffer.from(JSON.stringify(jsonValue(random))),
    types: (name) => [`naru.JsonSchemaOutput<typeof ${name}>`],
  },
};

export const schemaTypes: Suite = {
  name: "schema-types",
  about: "generated and inferred types match the values that the serdes return",
  targets: ["naru"],
  needs: [],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run(context) {
    fs.symlinkSync(nodeModules, path.join(context.directory, "node_modules"));
    for (const type of ["AVRO", "PROTOBUF", "JSON"] as const)
      await context.check(`${type} values compile`, () => compileValues(type, context));
  },
};

async function compileValues(
  schemaType: SchemaType,
  { directory, isLong, note }: SuiteContext,
): Promise<void> {
  await using broker = await startBroker({ memory: true });
  await using server = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
  const registry = new SchemaRegistryClient({ url: server.url, jsonFailInvalidSchema: true });
  const [format, random] = [formats[schemaType], new SeededRandom(seedOfRun())];
  const names = Array.from(
    { length: SCHEMA_COUNT[isLong ? "long" : "short"] },
    (_, at) => `S${at}`,
  );
  const lines = [
    'import type * as naru from "@naru/schema-registry/serdes";',
    'import type * as generated from "./generated.mts";',
  ];
  let valueCount = 0;
  for (const name of names) {
    const schema = format.schema(random);
    const { id } = await registry.register(name, { schemaType, schema });
    if (schemaType !== "PROTOBUF") lines.push(`const ${name} = ${schema} as const;`);
    const values = await decodeRandomData(registry, { format, id, random });
    valueCount += values.length;
    for (const value of values) {
      for (const type of [`generated.${name}`, ...format.types(name)])
        lines.push(`(${literal(value)}) satisfies ${type};`);
      const wrong = literal(withWrongMember(value, random));
      lines.push("// @ts-expect-error", `(${wrong}) satisfies generated.${name};`);
    }
    if (schemaType === "AVRO")
      lines.push(
        `(value: naru.AvroOutput<typeof ${name}>): generated.${name} => value;`,
        `(value: naru.AvroInput<typeof ${name}>): generated.${name}Input => value;`,
      );
  }
  assert.ok(valueCount > names.length / 4, `only ${valueCount} payloads were valid`);
  const generated = await output(naruCommand, [
    "schema",
    "types",
    ...names,
    "--schema-registry",
    server.url,
  ]);
  fs.writeFileSync(path.join(directory, "generated.mts"), generated);
  fs.writeFileSync(path.join(directory, "values.mts"), lines.join("\n"));
  const flags =
    "--strict --noEmit --skipLibCheck --module nodenext --target esnext --types node " +
    "--allowImportingTsExtensions --customConditions @naru/source --exactOptionalPropertyTypes";
  const tsc = path.join(nodeModules, "typescript/bin/tsc");
  await output(process.execPath, [tsc, ...flags.split(" "), "values.mts"], { cwd: directory });
  note(`${schemaType}: ${valueCount} values of ${names.length} schemas`);
}

async function decodeRandomData(
  registry: SchemaRegistryClient,
  { format, id, random }: { format: Format; id: number; random: SeededRandom },
): Promise<unknown[]> {
  const serde = format.serde(registry);
  const context = { topic: "values", isKey: false, headers: recordHeaders([]) };
  const values = new Map<string, unknown>();
  for (let count = 0; count < PAYLOADS_PER_SCHEMA; count += 1) {
    const bytes = Buffer.from([0, 0, 0, id >> 8, id, ...format.payload(random)]);
    try {
      const value = await serde.deserialize(bytes, context);
      values.set(literal(value), value);
    } catch (error) {
      if ((error as SchemaRegistryError).code !== "INVALID_RECORD") throw error;
    }
  }
  return [...values.values()];
}

function withWrongMember(value: unknown, random: SeededRandom): unknown {
  if (Array.isArray(value)) return [Symbol(), ...value.slice(1)];
  const keys = typeof value === "object" ? Object.keys(value ?? {}) : [];
  return keys.length === 0 ? Symbol() : { ...(value as object), [random.pick(keys)]: Symbol() };
}

function literal(value: unknown): string {
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Date) return "new Date()";
  if (value instanceof Uint8Array) return `${value.constructor.name}.of()`;
  if (Array.isArray(value)) return `[${value.map(literal).join()}]`;
  // A proto2 message inherits its defaults.
  const members = Object.entries({ ...Object.getPrototypeOf(value), ...value });
  return `{${members.map(([key, item]) => `${literal(key)}: ${literal(item)}`).join()}}`;
}
