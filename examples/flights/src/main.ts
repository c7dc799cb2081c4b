/**
 * Produces and consumes a real data set.
 *
 * Reads a public data set of 3,000,000 US domestic flights, and produces them to a topic with six
 * partitions, keyed by departure airport. It does so once with Naru's client, and once with KafkaJS
 * to a second topic. It then reads both topics with `naru consume`, and compares the counts per
 * partition and airport with counts taken directly from the file.
 *
 *   npm start                                   the first 200,000 flights, with an embedded broker
 *   npm start -- --all                          all 3,000,000
 *   npm start -- --bootstrap-server HOST:PORT   with an existing broker
 *
 * Prints the duration of each step, and a chart of the partition skew that real keys cause. Exits
 * with code 1 if any count differs.
 */
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { startBroker } from "naru/broker";
import { chartOf } from "./chart.ts";
import { consumeAndCount } from "./consume.ts";
import { openFlights, readFlights } from "./flight-file.ts";
import { createTopics, partitionerOf, produceWithKafkaJs, produceWithNaru } from "./produce.ts";
import { differences, Tally } from "./tally.ts";

const PARTITIONS = 6;
const SOME = 200_000;
const ALL = 3_000_000;

const producers = [
  { name: "Naru's client", topic: "flights-by-naru", produce: produceWithNaru },
  { name: "KafkaJS", topic: "flights-by-kafkajs", produce: produceWithKafkaJs },
];

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: { all: { type: "boolean", default: false }, "bootstrap-server": { type: "string" } },
  });
  const count = values.all ? ALL : SOME;
  const externalServers = values["bootstrap-server"];
  if (externalServers !== undefined) return compare(externalServers, count);
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), "naru-flights-"));
  try {
    await using broker = await startBroker({ dataDir });
    return await compare(broker.bootstrapServers, count);
  } finally {
    fs.rmSync(dataDir, { recursive: true, force: true });
  }
}

/** Returns the exit code, which is 0 if both topics match the file. */
async function compare(bootstrapServers: string, count: number): Promise<number> {
  const file = await openFlights();
  const expected = await step(`counting ${format(count)} flights in the file`, async () => {
    const tally = new Tally(PARTITIONS);
    const partitionOf = partitionerOf("flights", PARTITIONS);
    for await (const chunk of readFlights(file, count)) {
      for (const { key, value } of chunk) tally.add(partitionOf(key), key, value);
    }
    return tally;
  });
  const topics = producers.map(({ topic }) => topic);
  await createTopics(bootstrapServers, topics, PARTITIONS);
  const found: string[] = [];
  for (const { name, topic, produce } of producers) {
    await step(`producing with ${name}`, () =>
      produce(bootstrapServers, topic, readFlights(file, count)),
    );
    const tally = await step(`reading ${topic} with naru consume`, () =>
      consumeAndCount(bootstrapServers, topic, PARTITIONS),
    );
    console.log(`\n${chartOf(`${topic}, ${format(tally.count)} records`, tally)}\n`);
    found.push(...differences(topic, expected, tally));
  }
  for (const line of found) console.error(line);
  const airports = expected.partitions.reduce((sum, keys) => sum + keys.size, 0);
  if (found.length > 0) return 1;
  console.log(
    `Both topics hold the ${format(count)} flights of the file: the same for each of ${airports} airports and ${PARTITIONS} partitions.`,
  );
  return 0;
}

async function step<T>(description: string, work: () => Promise<T>): Promise<T> {
  const startMs = performance.now();
  const result = await work();
  console.log(`${description}: ${((performance.now() - startMs) / 1000).toFixed(1)} s`);
  return result;
}

function format(value: number): string {
  return value.toLocaleString("en-US");
}

process.exitCode = await main();
