import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { inspect, isDeepStrictEqual } from "node:util";
import { startBroker } from "@naru/broker";
import { recordHeaders } from "@naru/client";
import { QUICK_START } from "@naru/harness/kafka-streams/java-programs";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { startSchemaRegistry } from "@naru/schema-registry";
import { avro, SchemaRegistryClient, type SchemaRegistryError } from "@naru/schema-registry/serdes";
import type { Suite, SuiteContext } from "../runner/suite.ts";
import { evolvedAvro } from "./avro-evolution.ts";
import { avroClassPath, avroJars } from "./formats.suite.ts";
import { registryPrograms } from "./registry-process.ts";

const CASE_COUNT = { short: 400, long: 10_000 };
const LIMIT_MS = 900_000;
const PREFIX_BYTES = 5;

interface Case {
  readonly writer: string;
  readonly reader: string;
  readonly seed: number;
}

/** A payload, and its value with each schema. `resolved` is undefined after a rejection. */
interface DecodedPayload {
  readonly hex: string;
  readonly value: unknown;
  readonly resolved?: unknown;
}

const taggedValues: Record<string, (text: string) => unknown> = {
  long: BigInt,
  number: Number,
  bytes: (text) => Buffer.from(text, "hex"),
  timestamp: (text) => new Date(Number(text)),
};

/** Java and Naru each write a random value, and both read both payloads with both schemas. */
export const avroValues: Suite = {
  name: "avro-values",
  about: "Avro values and rejections match Apache Avro for Java across schema changes",
  targets: ["naru"],
  needs: [avroJars],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  run: (context) =>
    context.check("Naru and Apache Avro read each other's values", () => compare(context)),
};

async function compare({ directory, note, isLong }: SuiteContext): Promise<void> {
  await using broker = await startBroker({ memory: true });
  await using server = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
  const registry = new SchemaRegistryClient({ url: server.url, avroFailOnTrailingData: true });
  const random = new SeededRandom(seedOfRun());
  const cases = Array.from({ length: CASE_COUNT[isLong ? "long" : "short"] }, (): Case => {
    const [writer, reader] = random.sample(evolvedAvro(random), 2) as [string, string];
    return { writer, reader, seed: random.below(2 ** 32) };
  });
  const javaReadsOfJava = await runJava(directory, cases);
  const naru: { fromJava: DecodedPayload; fromNaru: DecodedPayload }[] = [];
  for (const [index, each] of cases.entries())
    naru.push(await runNaru(registry, { ...each, topic: `t${index}` }, javaReadsOfJava[index]!));
  const javaReadsOfNaru = await runJava(
    directory,
    cases.map((each, index) => ({ ...each, hex: naru[index]!.fromNaru.hex })),
  );
  const results = cases.map((each, index) => {
    const [first, second, { fromJava, fromNaru }] = [
      javaReadsOfJava[index]!,
      javaReadsOfNaru[index]!,
      naru[index]!,
    ];
    const isIntact = [fromJava, fromNaru, second].every(({ value }) =>
      isDeepStrictEqual(value, first.value),
    );
    const [actual, expected] = [
      [fromJava.resolved, fromNaru.resolved],
      [first.resolved, second.resolved],
    ];
    const isEqual = isDeepStrictEqual(actual, expected);
    return {
      ...each,
      first,
      second,
      fromJava,
      fromNaru,
      isEqual,
      agrees: isIntact && equalsAfterRounding(actual, expected),
    };
  });
  const differences = results
    .filter(({ agrees }) => !agrees)
    .sort((a, b) => a.writer.length - b.writer.length);
  const rejectedCount = javaReadsOfJava.filter(({ resolved }) => resolved === undefined).length;
  const roundedCount = results.filter(({ agrees, isEqual }) => agrees && !isEqual).length;
  note(
    `${cases.length} cases, ${rejectedCount} rejected by the reader, ` +
      `${roundedCount} rounded only by Java, ${differences.length} other differences`,
  );
  assert.equal(differences.length, 0, inspect(differences.slice(0, 3), { depth: null }));
  assert.ok(rejectedCount > 0 && rejectedCount < cases.length / 2);
}

async function runJava(directory: string, cases: readonly Case[]): Promise<DecodedPayload[]> {
  const [input, results] = [
    path.join(directory, "cases.json"),
    path.join(directory, "results.json"),
  ];
  fs.writeFileSync(input, JSON.stringify(cases));
  await output("java", [...QUICK_START, "-cp", avroClassPath, "AvroValues.java", input, results], {
    cwd: registryPrograms,
    limitMs: LIMIT_MS,
  });
  return JSON.parse(fs.readFileSync(results, "utf8"), (_, value) =>
    value?.["#"] === undefined ? value : taggedValues[value["#"]]!(value.text),
  );
}

async function runNaru(
  registry: SchemaRegistryClient,
  { writer, reader, topic }: Case & { topic: string },
  java: DecodedPayload,
): Promise<{ fromJava: DecodedPayload; fromNaru: DecodedPayload }> {
  const context = { topic, isKey: false, headers: recordHeaders([]) };
  const written = (await avro(registry, { schema: writer }).serialize(
    java.value,
    context,
  )) as Buffer;
  const read = async (hex: string): Promise<DecodedPayload> => {
    const bytes = Buffer.concat([written.subarray(0, PREFIX_BYTES), Buffer.from(hex, "hex")]);
    const value = await avro(registry).deserialize(bytes, context);
    const serde = avro(registry, { schema: reader });
    try {
      return { hex, value, resolved: await serde.deserialize(bytes, context) };
    } catch (error) {
      assert.match((error as SchemaRegistryError).code, /^INVALID_(?:SCHEMA|RECORD)$/);
      return { hex, value };
    }
  };
  return {
    fromJava: await read(java.hex),
    fromNaru: await read(written.toString("hex", PREFIX_BYTES)),
  };
}

/** Java rounds an integer that is promoted to `float` to 24 bits, and Naru does not. */
function equalsAfterRounding(naru: unknown, java: unknown): boolean {
  if (isDeepStrictEqual(naru, java)) return true;
  if (Number.isInteger(naru)) return Object.is(Math.fround(naru as number), java);
  if (!(naru instanceof Object && java instanceof Object)) return false;
  const [actual, expected] = [Object.entries(naru), new Map(Object.entries(java))];
  return (
    actual.length > 0 &&
    actual.length === expected.size &&
    actual.every(([key, item]) => equalsAfterRounding(item, expected.get(key)))
  );
}
