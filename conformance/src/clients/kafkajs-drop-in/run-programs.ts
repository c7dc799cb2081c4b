// Runs all programs with one package, and prints their observations as JSON. It runs as a separate
// process because some programs leave KafkaJS hanging.
//
//   node --conditions=@naru/source run-programs.ts SIDE BOOTSTRAP [TITLE]
import * as ours from "@naru/kafkajs";
import real from "kafkajs";
import { programs } from "./programs/all.ts";
import { ProgramFixture, type Side } from "./program-context.ts";

const CONCURRENCY = 6;
const ERROR_FIELDS = [
  "name",
  "message",
  "type",
  "code",
  "retriable",
  "retryCount",
  "broker",
  "topic",
  "cause",
  "errors",
  "groups",
  "partitions",
];

const [side, bootstrap] = process.argv.slice(2) as [Side, string];
const prefix = crypto.randomUUID().slice(0, 8);
const kafkajs = side === "ours" ? ours : (real as unknown as typeof ours);
// Names have equal length, so byte sizes in the observations are comparable.
const all = Object.entries(programs).map(([title, program], index) => ({
  title,
  program,
  name: `${prefix}-program-${100 + index}`,
}));

const admin = new ours.Kafka({ brokers: [bootstrap], connectionTimeout: 30_000 }).admin();
await admin.createTopics({
  timeout: 60_000,
  topics: all.map(({ name }) => ({ topic: name, numPartitions: 2 })),
});

const observations: Record<string, unknown> = {};
const pending = all.values();
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (const { title, program, name } of pending) {
      const fixture = new ProgramFixture(kafkajs, { side, name, bootstrap });
      try {
        await Promise.all([fixture.admin.connect(), fixture.producer.connect()]);
        observations[title] = JSON.parse(
          JSON.stringify(await program(fixture), jsonReplacer).replaceAll(name, "NAME"),
        );
        await fixture.close();
      } catch (error) {
        observations[title] = (error as Error).stack;
      }
    }
  }),
);
process.stdout.write(JSON.stringify(observations), () => process.exit(0));

function jsonReplacer(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  if (Buffer.isBuffer(original)) return `bytes ${original.toString("latin1")}`;
  if (!(original instanceof Error)) return value;
  return Object.fromEntries(ERROR_FIELDS.map((field) => [field, Reflect.get(original, field)]));
}
