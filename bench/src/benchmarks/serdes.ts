import * as path from "node:path";
import { startBroker } from "@naru/broker";
import { output } from "@naru/harness/processes";
import { startSchemaRegistry } from "@naru/schema-registry";
import { javaScriptClients } from "../../../conformance/src/schema-registry/registry-process.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const program = path.join(import.meta.dirname, "../load/serdes/serde-program.mjs");
const formats = ["AVRO", "PROTOBUF", "JSON"];
const libraries = ["naru", "kafkajs", "confluent"];
const operations = ["serialize", "deserialize"];

/** Compares the serdes with both JavaScript registry clients, each in its own process. */
export const serdesBenchmark: Benchmark = {
  name: "serdes",
  about: "CPU time of the schema registry serdes and of both JavaScript peers, with warm caches",
  async run(report, { rounds }) {
    const missing = await javaScriptClients.need.missing();
    if (missing !== undefined) throw new Error(missing);
    await using broker = await startBroker({ memory: true });
    await using registry = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
    const times = new Spreads();
    for (let round = 0; round < rounds; round += 1) {
      for (const format of formats) {
        for (const library of libraries) {
          const args = [
            "--conditions=@naru/source",
            program,
            library,
            format,
            registry.url,
            javaScriptClients.directory,
          ];
          const result: Record<string, number> = JSON.parse(
            await output(process.execPath, args, { limitMs: 300_000 }),
          );
          for (const operation of operations)
            times.of(format, operation, library).add(result[operation]!);
        }
      }
    }
    const rows = formats.flatMap((format) =>
      operations.map((operation) => {
        const all = libraries.map((library) => times.of(format, operation, library));
        const speedups = all
          .slice(1)
          .map(({ median }) => `${(median / all[0]!.median).toFixed(1)}x`);
        return [`${format} ${operation}`, ...all.map(String), ...speedups];
      }),
    );
    report.line(
      "kafkajs is @kafkajs/confluent-schema-registry. confluent is @confluentinc/schemaregistry.",
    );
    report.table([
      ["CPU ns per record", ...libraries, "speed vs kafkajs", "speed vs confluent"],
      ...rows,
    ]);
  },
};
