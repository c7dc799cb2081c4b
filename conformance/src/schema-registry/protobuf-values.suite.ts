// Each case is a schema, an evolved schema and a few values. Both implementations write each value,
// and both read the results with both schemas. They also read two values that were concatenated,
// which merges them, and a damaged value. Decision 0056 lists the accepted differences.
import assert from "node:assert/strict";
import { inspect, isDeepStrictEqual } from "node:util";
import { startBroker } from "@naru/broker";
import { recordHeaders, type Serde } from "@naru/client";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { startSchemaRegistry } from "@naru/schema-registry";
import { protobuf, SchemaRegistryClient } from "@naru/schema-registry/serdes";
import type { Suite } from "../runner/suite.ts";
import { pythonWithSchemaRegistry as python } from "../runner/toolchains.ts";
import { protobufPair } from "./protobuf-pairs.ts";
import { registryPrograms } from "./registry-process.ts";

const BATCH_SIZE = 250;
const LONG_CASE_COUNT = 10_000;
const VALUES_PER_CASE = 3;
const LIMIT_MS = 1_800_000;
/** The magic byte, the schema ID and the index of the first message. */
const PREFIX_BYTES = 6;

/** A result from Google's runtime. A null value means that the input was rejected. */
interface Result {
  readonly value: unknown;
  readonly data?: string | null;
  readonly difference?: string;
}

interface Case {
  readonly schemas: readonly string[];
  readonly id: number;
  /** Each value as serialized by Google's runtime and by Naru, in hexadecimal. */
  readonly written: readonly (readonly [string, string])[];
  /** All payloads to deserialize, starting with those in `written`. */
  readonly data: readonly string[];
}

/** Compares the Protobuf serde with Google's runtime. */
export const protobufValues: Suite = {
  name: "protobuf-values",
  about: "Protobuf values and rejections match Google's runtime, across schema versions",
  targets: ["naru"],
  needs: [python.need],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, isLong }) {
    const caseCount = isLong ? LONG_CASE_COUNT : BATCH_SIZE;
    await check(`values match Google's runtime for ${caseCount} schema pairs`, async () => {
      await using broker = await startBroker({ memory: true });
      await using server = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
      const comparison = new Comparison(server.url);
      for (let done = 0; done < caseCount; done += BATCH_SIZE) await comparison.runBatch();
      for (const [name, count] of comparison.counts) note(`${name}: ${count}`);
      const shortest = comparison.failures.sort((a, b) => a.length - b.length).slice(0, 3);
      assert.equal(comparison.failures.length, 0, shortest.join("\n"));
    });
  },
};

class Comparison {
  readonly counts = new Map<string, number>();
  readonly failures: string[] = [];
  readonly #random = new SeededRandom(seedOfRun());
  readonly #registry: SchemaRegistryClient;
  readonly #context = { topic: "values", isKey: false, headers: recordHeaders([]) };
  #subjectCount = 0;

  constructor(url: string) {
    this.#registry = new SchemaRegistryClient(url);
  }

  async runBatch(): Promise<void> {
    const pairs = Array.from({ length: BATCH_SIZE }, () => protobufPair(this.#random));
    const seeds = (): number[] =>
      Array.from({ length: VALUES_PER_CASE }, () => this.#random.below(2 ** 32));
    const values = await google(pairs.map(([schema]) => ({ schema, seeds: seeds() })));
    const cases: Case[] = [];
    for (const [index, pair] of pairs.entries())
      cases.push(await this.#write(pair, values[index]!));
    const results = await google(
      cases.flatMap(({ schemas, data }) => schemas.map((schema) => ({ schema, data }))),
    );
    for (const each of cases) {
      const [original, evolved] = [results.shift()!, results.shift()!];
      for (const [index, data] of each.written.entries())
        this.#compare("written values", original[2 * index + 1]!.value, original[2 * index]!, [
          each.schemas[0],
          data,
        ]);
      await this.#read(each, protobuf(this.#registry), original);
      await this.#read(each, protobuf(this.#registry, { schema: each.schemas[1] }), evolved);
    }
  }

  async #write(schemas: readonly string[], values: readonly Result[]): Promise<Case> {
    const serde = protobuf(this.#registry, {
      schema: schemas[0],
      subject: `case-${this.#subjectCount++}`,
    });
    const written: [string, string][] = [];
    let id = 0;
    for (const { value, data = null } of values) {
      const bytes = (await unlessRejected("INVALID_VALUE", () =>
        serde.serialize(value, this.#context),
      )) as Buffer | null;
      if (bytes === null || data === null)
        this.#compare("written values", bytes, { value: data }, [schemas[0], value]);
      else {
        id = bytes.readInt32BE(1);
        written.push([data, bytes.toString("hex", PREFIX_BYTES)]);
      }
    }
    const data = written.flat();
    if (data.length > 0) data.push(data[0]! + data.at(-1)!, this.#corrupt(data[0]!));
    return { schemas, id, written, data };
  }

  #corrupt(hex: string): string {
    const bytes = Buffer.from(hex, "hex");
    const position = this.#random.below(bytes.length);
    if (this.#random.chance(0.3)) return bytes.toString("hex", 0, position);
    bytes[position]! ^= 1 << this.#random.below(8);
    return bytes.toString("hex");
  }

  async #read(
    { schemas, id, data }: Case,
    serde: Serde<unknown>,
    expected: readonly Result[],
  ): Promise<void> {
    for (const [index, hex] of data.entries()) {
      const bytes = Buffer.from(`00${id.toString(16).padStart(8, "0")}00${hex}`, "hex");
      const value = await unlessRejected("INVALID_RECORD", () =>
        serde.deserialize(bytes, this.#context),
      );
      this.#compare("read values", comparable(value), expected[index]!, [schemas, hex]);
    }
  }

  #compare(
    description: string,
    naru: unknown,
    { value, difference }: Result,
    input: unknown,
  ): void {
    const agreement = value === null ? "rejected by both" : "equal";
    const outcome = isDeepStrictEqual(naru, value) ? agreement : difference;
    if (outcome === undefined)
      this.failures.push(
        inspect({ what: description, input, naru, google: value }, { depth: null }),
      );
    const name = `${description}, ${outcome ?? "different"}`;
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }
}

async function google(jobs: readonly object[]): Promise<Result[][]> {
  const input = JSON.stringify(jobs.map((job) => ({ ...job, message: "Root" })));
  const text = await output(python.command, ["protobuf_values.py"], {
    cwd: registryPrograms,
    input,
    limitMs: LIMIT_MS,
  });
  const parsers = {
    bigint: BigInt,
    float: Number,
    bytes: (hex: string) => Buffer.from(hex, "hex"),
  };
  return JSON.parse(text, (_, value: { $?: [keyof typeof parsers, string] } | null) =>
    Array.isArray(value?.$) ? parsers[value.$[0]](value.$[1]) : value,
  ) as Result[][];
}

async function unlessRejected(code: string, call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    if ((error as { code?: string }).code === code) return null;
    throw error;
  }
}

/** Removes prototypes, unknown fields and unset oneofs. */
function comparable(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return Buffer.from(value);
  if (Array.isArray(value)) return value.map(comparable);
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, item]) => key !== "$unknown" && !isDeepStrictEqual(item, { case: undefined }))
      .map(([key, item]) => [key, comparable(item)]),
  );
}
