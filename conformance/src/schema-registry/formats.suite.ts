import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { QUICK_START } from "@naru/harness/kafka-streams/java-programs";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { downloadJars } from "@naru/harness/apache-kafka/maven";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { loadFormat } from "@naru/schema-registry/tools";
import type { Suite, SuiteContext } from "../runner/suite.ts";
import { memoizedNeed, pythonWithSchemaRegistry as python } from "../runner/toolchains.ts";
import { avroPair } from "./avro-pairs.ts";
import { registryPrograms } from "./registry-process.ts";

const PAIR_COUNT = 10_000;
const LIMIT_MS = 180_000;
const libraries = path.join(cacheDirectory, "avro", "libs");
/** The class path of Apache Avro. `avroJars` downloads the jars. */
export const avroClassPath = path.join(libraries, "*");
export const avroJars = memoizedNeed(() =>
  downloadJars({ name: "Apache Avro", pom: path.join(registryPrograms, "pom.xml"), libraries }),
);

/** Compares the registry's parsers and rules with the reference implementations. */
export const schemaFormats: Suite = {
  name: "schema-formats",
  about: "Avro verdicts and text match Apache Avro, and Protobuf descriptors match protoc",
  targets: ["naru"],
  needs: [avroJars, python.need],
  checkLimitMs: LIMIT_MS,
  async run(context) {
    await context.check("compatibility matches Apache Avro for 10,000 schema pairs", () =>
      compareAvro(context),
    );
    await context.check("parsed Protobuf schemas match protoc's descriptors", () =>
      compareProtobuf(context),
    );
  },
};

async function compareAvro({ directory, note }: SuiteContext): Promise<void> {
  const avro = await loadFormat("AVRO");
  const random = new SeededRandom(seedOfRun());
  const results = new Map<string, string>();
  const counts = { COMPATIBLE: 0, INCOMPATIBLE: 0, INVALID: 0 };
  while (counts.COMPATIBLE + counts.INCOMPATIBLE < PAIR_COUNT) {
    const pair = avroPair(random);
    const line = pair.join("\t");
    if (pair[0] === pair[1] || results.has(line)) continue;
    try {
      const [reader, writer] = pair.map((text) => avro.parse({ text }));
      const verdict =
        reader!.problemsReading(writer!, {}).length === 0 ? "COMPATIBLE" : "INCOMPATIBLE";
      results.set(line, `${verdict} ${reader!.canonical()}`);
      counts[verdict] += 1;
    } catch (error) {
      if ((error as { code?: string }).code !== "INVALID_SCHEMA") throw error;
      results.set(line, "INVALID");
      counts.INVALID += 1;
    }
  }
  const [input, verdicts] = [path.join(directory, "pairs"), path.join(directory, "verdicts")];
  fs.writeFileSync(input, [...results.keys()].join("\n"));
  await output("java", [...QUICK_START, "-cp", avroClassPath, "AvroOracle.java", input, verdicts], {
    cwd: registryPrograms,
    limitMs: LIMIT_MS,
  });
  const expected = fs.readFileSync(verdicts, "utf8").split("\n");
  const differences = Array.from(results, ([pair, naru], index) => ({
    pair,
    naru,
    java: expected[index],
  }))
    .filter(({ naru, java }) => naru !== java)
    .sort((a, b) => a.pair.length - b.pair.length);
  note(`${JSON.stringify(counts)}, ${differences.length} differences`);
  assert.deepEqual(differences.slice(0, 3), []);
}

async function compareProtobuf({ note }: SuiteContext): Promise<void> {
  const protobuf = await loadFormat("PROTOBUF");
  const oracle = (args: string[], input = ""): Promise<string> =>
    output(python.command, ["protoc_oracle.py", ...args], {
      cwd: registryPrograms,
      input,
      limitMs: LIMIT_MS,
    });
  const files = JSON.parse(await oracle(["compile", "protos"])) as {
    name: string;
    text: string;
    descriptor: string;
  }[];
  const triples = files.flatMap(({ name, text, descriptor }, index) => {
    const references = files
      .slice(0, index)
      .filter((file) => !file.name.startsWith("google/protobuf/"));
    const parsed = [text, descriptor].map((source) => protobuf.parse({ text: source, references }));
    return [text, ...parsed.map((schema) => schema.canonical())].map((source) => [
      name,
      descriptor,
      protobuf.parse({ text: source, references }).formatted("serialized"),
    ]);
  });
  await oracle(["compare"], JSON.stringify(triples));
  note(`${files.length} files`);
}
