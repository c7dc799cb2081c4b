// oxlint-disable typescript/no-extraneous-class -- a Nest module has only metadata
import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import {
  DltHandler,
  KafkaListener,
  KafkaModule,
  RetryableTopic,
  type ListenerRecord,
  type NestListenerOptions,
} from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { BadRequestException, UsePipes, type PipeTransform } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";

class OrderDto {}

interface Plan {
  readonly options?: Partial<NestListenerOptions>;
  readonly type?: unknown;
  readonly deadType?: unknown;
  /** The argument of `@Payload`. */
  readonly field?: string;
  readonly pipe?: PipeTransform["transform"];
}

async function run(plan: Plan, values: (string | null)[] = ['{"id":1}', '{"id":2}']) {
  const { options, type = OrderDto, deadType = String, field, pipe } = plan;
  const result = { saved: [] as unknown[], dead: [] as string[], lines: [] as string[] };
  class Orders {
    save(order: unknown): void {
      result.saved.push(order);
    }
    dead(message: string, { failure }: ListenerRecord): void {
      result.dead.push(`${message}: ${failure?.message}`);
    }
  }

  const { prototype } = Orders;
  const decorate = (name: string, parameterType: unknown, decorators: unknown[]) => {
    const method = Object.getOwnPropertyDescriptor(prototype, name);
    Reflect.defineMetadata("design:paramtypes", [parameterType], prototype, name);
    Reflect.decorate(decorators as MethodDecorator[], prototype, name, method);
  };
  decorate("dead", deadType, [DltHandler()]);
  decorate("save", type, [
    KafkaListener({ topics: "t", groupId: "g", ...options }),
    ...(options?.deadLetterTopic ? [] : [RetryableTopic({ attempts: 1 })]),
    ...(pipe === undefined ? [] : [UsePipes({ transform: pipe })]),
  ]);
  const payload = { "3:0": { index: 0, data: field, pipes: [] } };
  if (field !== undefined) Reflect.defineMetadata("__routeArguments__", payload, Orders, "save");

  await withSimulatedBroker(1, async (sim, kafka) => {
    const log = (line: string) => void result.lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    const client = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app"), logger };
    const app = await NestFactory.createApplicationContext(
      { module: class App {}, imports: [KafkaModule.forRoot(client)], providers: [Orders] },
      { logger: false, abortOnError: false },
    );

    await kafka.producer().send(values.map((value) => ({ topic: "t", value })));
    await sim.clock.after(5_000);
    await app.close();
  });
  return result;
}

test("a method receives key-ordered batches with a custom ordering key", async () => {
  const options = {
    batch: true,
    ordering: "key",
    orderingKey: ({ value }) => JSON.parse(String(value)).id,
    json: true,
  } satisfies Partial<NestListenerOptions>;
  const { saved, dead } = await run({ options, type: Array }, ['{"id":1}', '{"id":1}', "x"]);

  assert.deepEqual(saved, [[{ id: 1 }, { id: 1 }]]);
  assert.match(dead.join(), /^x: t-0 at offset 2: orderingKey failed/);
});

test("a method's isolateHotKeys reaches its listener", async () => {
  const options = { isolateHotKeys: true, json: true } as const;

  const { saved } = await run({ options: { ...options, ordering: "key", concurrency: 2 } });
  assert.deepEqual(saved, [{ id: 1 }, { id: 2 }]);
  await assert.rejects(run({ options }), /isolateHotKeys cannot be used: ordering is 'partition'/);
});

test("a method receives batches that fill, and @DltHandler serves deadLetterTopic", async () => {
  const options = { batch: { maxRecords: 5, maxWaitMs: 100 }, deadLetterTopic: true, json: true };
  const { saved, dead } = await run({ options: options as object, type: Array }, [
    '{"id":1}',
    '{"id":2}',
    "x",
  ]);

  assert.deepEqual(saved, [[{ id: 1 }, { id: 2 }]]);
  assert.match(dead.join("\n"), /^x: .*cannot be deserialized.*$/);
});

for (const batch of [false, true]) {
  test(`json parses messages, and dead-letters only invalid ones (batch: ${batch})`, async () => {
    const { saved, dead } = await run({ options: { json: true, batch } }, ['{"id":1}', "x", null]);

    assert.deepEqual(saved.flat(), [{ id: 1 }, null]);
    assert.match(dead.join("\n"), /^x: .*cannot be deserialized.*$/);
  });
}

test("json must be a boolean, and requires topic names", () => {
  assert.throws(() => KafkaListener({ topics: /t/, json: true }), /requires topic names/);
  assert.throws(() => KafkaListener({ topics: "t", json: "no" as never }), /true or false/);
});

test("an unparsed message is reported once per method, unless json is false", async () => {
  const text = topic("t", { value: serdes.string });
  const cases: [Plan, RegExp][] = [
    [{ pipe: String }, /Orders.save received a string .* OrderDto.*json: true/],
    [{ type: Array, pipe: String }, /type Array/],
    [{ field: "id", options: { topics: text } }, /undefined for @Payload\("id"\)/],
    [{ deadType: OrderDto, pipe: () => assert.fail() }, /Orders.dead .* in the @DltHandler/],
  ];

  for (const [plan, expected] of cases) {
    const warnings = (await run(plan)).lines.filter((line) => line.includes("UNPARSED"));
    assert.equal(warnings.length, 1);
    assert.match(warnings[0]!, expected);
  }
  assert.doesNotMatch((await run({ options: { json: false } })).lines.join(), /UNPARSED/);
});

test("a correct method causes no warning", async () => {
  const plans: Plan[] = [
    { type: String },
    { type: Object },
    { type: Array, options: { batch: true, consumer: { maxPollRecords: 1 } } },
    { pipe: (message) => JSON.parse(message) },
    { field: "id" },
    { field: "absent", options: { json: true } },
  ];

  for (const plan of plans) {
    const { saved, lines } = await run(plan);
    assert.deepEqual([saved.length, lines], [2, []]);
  }
});

test("the log and the dead letter name the fields that failed validation", async () => {
  const error = new BadRequestException(["id is missing", "total is negative"]);

  const { dead, lines } = await run({ pipe: () => Promise.reject(error) }, ["{}"]);

  assert.deepEqual(dead, ["{}: Bad Request Exception: id is missing; total is negative"]);
  assert.match(lines.join(), /id is missing/);
});

test("a class gets parsed JSON, and invalid JSON is dead-lettered", async () => {
  const { saved, dead } = await run({}, ['{"id":1}', "x", null]);

  assert.deepEqual(saved, [{ id: 1 }, null]);
  assert.match(dead.join("\n"), /^x: .*cannot be deserialized.*$/);
});
