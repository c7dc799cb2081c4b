import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka, topic, type Serde } from "@naru/client";
import { naruCommand, repository } from "@naru/harness/brokers/naru";
import { output, run } from "@naru/harness/processes";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { silentLogger } from "@naru/runtime";
import { startSchemaRegistry } from "@naru/schema-registry";
import {
  avro,
  jsonSchema,
  protobuf,
  SchemaRegistryClient,
  type SchemaOptions,
} from "@naru/schema-registry/serdes";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { pythonWithSchemaRegistry as python } from "../runner/toolchains.ts";

const LIMIT_MS = 180_000;
const programs = path.join(repository, "conformance/programs/schema-serdes");
const example = path.join(repository, "examples/schema-evolution/src/main.ts");
const file = (name: string): Buffer => fs.readFileSync(path.join(programs, name));

const longs = [-(2n ** 63n), -(2n ** 52n) - 1n, 0n, 2n ** 53n + 1n, 2n ** 63n - 1n];
const address = { city: "서울" };
/** exchange.py defines the same values independently. */
const formats = [
  {
    name: "avro",
    create: avro,
    options: { schema: file("order.avsc") },
    value: {
      longs,
      address,
      price: "-12345678901234567890.0012",
      at: new Date("2026-01-02T03:04:05.678Z"),
      day: "1969-12-31",
    },
  },
  {
    name: "json",
    create: jsonSchema,
    options: { schema: file("order.json") },
    value: {
      longs: longs.map((each) => (Number.isSafeInteger(Number(each)) ? Number(each) : each)),
      address,
      price: 19.99,
    },
  },
  {
    name: "protobuf",
    create: protobuf,
    options: {
      schema: file("order.proto"),
      message: "Outer.Order",
      references: [{ name: "address.proto", schema: file("address.proto") }],
    },
    value: {
      $typeName: "shop.Outer.Order",
      longs,
      largest: 2n ** 64n - 1n,
      price: {
        $typeName: "confluent.type.Decimal",
        value: Buffer.of(0xfb),
        precision: 0,
        scale: 2,
      },
      at: { $typeName: "google.protobuf.Timestamp", seconds: 1767323045n, nanos: 678_000_000 },
      address: { $typeName: "shop.Address", ...address },
    },
  },
];
const forms: Record<string, SchemaOptions> = {
  prefix: {},
  header: { valueSchemaIdSerializer: "HeaderSchemaIdSerializer" },
};
const cases = formats.flatMap((format) =>
  Object.entries(forms).map(([form, options]) => ({
    ...format,
    name: `${format.name}-${form}`,
    options: { ...format.options, ...options },
  })),
);

/** Naru's serdes and command line exchange records with confluent-kafka for Python. */
export const schemaSerdes: Suite = {
  name: "schema-serdes",
  about: "Avro, Protobuf and JSON Schema records pass between Naru and Python; the schema example",
  targets: bothTargets,
  needs: [python.need],
  checkLimitMs: LIMIT_MS,
  async run({ target, check, directory }) {
    await using broker = await target.start();
    const connection = { bootstrapServers: broker.bootstrap, logger: silentLogger };
    await using server = await startSchemaRegistry(connection);
    await using kafka = new Kafka(connection);
    const registry = new SchemaRegistryClient(server.url);
    await check("Python reads three formats, with the schema ID as prefix or header", async () => {
      await kafka.producer().send(
        cases.map(({ name, create, options, value }) => ({
          topic: topic(`naru-${name}`, { value: create(registry, options) }),
          value,
        })),
      );
      await output(python.command, ["exchange.py", broker.bootstrap, server.url, directory], {
        cwd: programs,
        limitMs: LIMIT_MS,
      });
    });
    await check("Naru reads Python's records, with and without a reader schema", async () => {
      for (const { name, create, options, value } of cases) {
        for (const serde of [create(registry), create(registry, options)])
          assert.deepEqual(await valuesIn(kafka, `python-${name}`, serde), [value], name);
      }
    });
    const flags = ["--bootstrap-server", broker.bootstrap, "--schema-registry", server.url];
    await check(
      "naru consume and naru produce copy records exactly, and produce stops at an invalid line",
      async () => {
        for (const { name, create, value } of formats) {
          const json = await output(naruCommand, [
            "consume",
            `python-${name}-header`,
            "--from-beginning",
            "--exit-at-end",
            ...flags,
          ]);
          const schema = `naru-${name}-prefix-value${name === "protobuf" ? "#Outer.Order" : ""}`;
          const input = `${json}\n{"longs":[true]}\n${json}`;
          const { code, stderr } = await run(
            naruCommand,
            ["produce", `copy-${name}`, "--value-schema", schema, ...flags],
            { input },
          );
          assert.match(stderr, /Line 3 .*longs/);
          assert.equal(code, 1);
          assert.deepEqual(await valuesIn(kafka, `copy-${name}`, create(registry)), [value], name);
        }
      },
    );
    await check("examples/schema-evolution runs", async () => {
      const printed = await outputWithoutWarnings(
        process.execPath,
        ["--conditions=@naru/source", example],
        {
          limitMs: LIMIT_MS,
        },
      );
      assert.match(
        printed,
        /9007199254740993: 19.99 USD.*9007199254740994: 25000.00 KRW.*total is a string.*customer/s,
      );
    });
  },
};

async function valuesIn(kafka: Kafka, name: string, value: Serde<unknown>): Promise<unknown[]> {
  await using consumer = kafka.consumer({
    topics: [topic(name, { value })],
    autoOffsetReset: "earliest",
  });
  const values = [];
  for await (const record of consumer.records({ until: "end" })) values.push(record.value);
  return values;
}
