// Goal: problems that users have reported with other NestJS Kafka integrations do not occur.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka, KafkaOptions } from "@naru/client";
import { KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import type { DynamicModule, INestApplicationContext, Type } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { importCompiled } from "@naru/harness/compile-decorators";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

interface EventLog {
  readonly lines: readonly string[];
  onWrite: () => void;
}

interface ComplaintsApp {
  readonly EventLog: Type<EventLog>;
  readonly reportedIssuesModule: (options: KafkaOptions) => DynamicModule;
}

const { EventLog, reportedIssuesModule } = (await importCompiled(
  new URL("apps/reported-issues-app.ts", import.meta.url),
  "legacy",
)) as ComplaintsApp;

/** Creates the application's module and a simulated broker with its topics. */
function withModule(
  program: (module: DynamicModule, kafka: Kafka) => Promise<void>,
): Promise<void> {
  return withSimulatedBroker(1, async (sim, kafka) => {
    for (const name of ["customer-deleted", "life", "bytes"]) {
      await kafka.admin().createTopic({ name });
    }
    const runtime = sim.node("application");
    const bootstrapServers = `${BROKER}:9092`;
    await program(reportedIssuesModule({ bootstrapServers, runtime, logger: silentLogger }), kafka);
    await kafka.close();
  });
}

function start(module: DynamicModule): Promise<INestApplicationContext> {
  return NestFactory.createApplicationContext(module, { logger: false, abortOnError: false });
}

/** Waits for `count` lines, excluding those of the global interceptor, and returns them sorted. */
async function written(eventLog: EventLog, count: number): Promise<readonly string[]> {
  const eventLines = (): string[] => eventLog.lines.filter((line) => !line.endsWith("is called"));
  await new Promise<void>((resolve) => {
    eventLog.onWrite = () => {
      if (eventLines().length === count) resolve();
    };
    eventLog.onWrite();
  });
  return eventLines().toSorted();
}

// Reported problem: only one of two handlers was called, or only its interceptor.
test("two request-scoped consumers in different groups both receive a record", () =>
  withModule(async (module) => {
    const app = await start(module);
    await app.get(KafkaTemplate).send("customer-deleted", "ann");
    const lines = await written(app.get(EventLog), 2);
    assert.deepEqual(lines, ["archived orders of ann, offset 0", "removed ann"]);
    await app.close();
  }));

// Reported problem: global interceptors and pipes did not run for records.
test("a global interceptor runs for listener methods", () =>
  withModule(async (module) => {
    const app = await start(module);
    await app.get(KafkaTemplate).send("customer-deleted", "ann");
    await written(app.get(EventLog), 2);
    assert.ok(app.get(EventLog).lines.includes("Orders.archive is called"));
    await app.close();
  }));

// Reported problem: records without headers caused an error, and binary values became text.
test("records without headers, with binary values or with null values are delivered unchanged", () =>
  withModule(async (module) => {
    const app = await start(module);
    const template = app.get(KafkaTemplate);
    await template.send("bytes", Buffer.from([0xff, 0x00]));
    await template.send("bytes", null);
    const lines = await written(app.get(EventLog), 2);
    assert.deepEqual(lines, ['"" null undefined', '"\uFFFD\0" ff00 undefined']);
    await app.close();
  }));

// Reported problem: only the first record sent before the client was ready was delivered.
test("records sent during startup and during shutdown are delivered", () =>
  withModule(async (module, kafka) => {
    await (await start(module)).close();
    const values: string[] = [];
    const consumer = kafka.consumer({ topics: ["life"], autoOffsetReset: "earliest" });
    for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
    assert.deepEqual(values, ["1", "2", "3", "end"]);
  }));

test("importing KafkaModule with options twice is an error", () =>
  withModule(async (module) => {
    const twice = { ...module, imports: [...module.imports!, KafkaModule.forRoot({})] };
    await assert.rejects(start(twice), /KafkaModule is imported with options twice/);
  }));
