// oxlint-disable typescript/no-extraneous-class -- a DTO needs no members
import "reflect-metadata";
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { serdes, topic } from "@naru/client";
import { Reject } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { UsePipes, ValidationPipe, type PipeTransform } from "@nestjs/common";
import { ExternalContextCreator, NestFactory } from "@nestjs/core";
import { HandlerContext } from "./handler-context.ts";
import { KafkaListener, type NestListenerOptions } from "./listener-decorator.ts";

class OrderDto {}

interface Method extends Partial<NestListenerOptions> {
  readonly type?: unknown;
  readonly pipe?: PipeTransform;
  /** The argument of `@Payload` for each parameter. */
  readonly fields?: readonly (string | undefined)[];
}

const app = await NestFactory.createApplicationContext({ module: class {} }, { logger: false });
after(() => app.close());

/** Returns what a method receives for the text of a record. */
async function received(method: Method, text: string | null = '{"id":1}'): Promise<unknown> {
  const { type = OrderDto, pipe, fields, ...options } = method;
  class Orders {
    save(order: unknown): unknown {
      return order;
    }
  }
  const { prototype } = Orders;
  const decorators = [
    KafkaListener({ topics: "t", ...options }),
    ...(pipe ? [UsePipes(pipe)] : []),
  ];
  Reflect.defineMetadata("design:paramtypes", [type], prototype, "save");
  if (fields !== undefined) {
    const payloads = fields.map((data, index) => [`3:${index}`, { index, data, pipes: [] }]);
    Reflect.defineMetadata("__routeArguments__", Object.fromEntries(payloads), Orders, "save");
  }
  Reflect.decorate(
    decorators,
    prototype,
    "save",
    Object.getOwnPropertyDescriptor(prototype, "save"),
  );

  const context = new HandlerContext(app.get(ExternalContextCreator), { logger: silentLogger });
  const handler = context.wrap({ instance: new Orders(), method: "save" });
  return await handler(text ?? "", { topic: "t", partition: 0, offset: 0, value: text });
}

test("a class gets parsed JSON, also with a ValidationPipe or a pattern", async () => {
  const pipe = new ValidationPipe({
    validatorPackage: { validate: () => [] },
    transformerPackage: { plainToInstance: (_: unknown, plain: unknown) => plain } as never,
  });

  for (const method of [{}, { pipe }, { topics: /t/ }])
    assert.deepEqual(await received(method), { id: 1 });
  assert.equal(await received({}, null), null);
});

test("a method that takes only fields of the message gets them from parsed JSON", async () => {
  const pipe = { transform: String };

  assert.equal(await received({ type: Number, fields: ["id", "total"] }), 1);
  assert.equal(await received({ type: Number, fields: ["id"], pipe }), "1");
  assert.equal(await received({ type: String, fields: [undefined, "id"] }), '{"id":1}');
});

test("invalid JSON is rejected without its contents", async () => {
  await assert.rejects(
    received({}, "{card:4111}"),
    (error) => error instanceof Reject && !error.message.includes("4111"),
  );
});

test("the message stays a string for other types, other pipes, a serde and json: false", async () => {
  class ParsingPipe {
    transform(text: string): string {
      return text;
    }
  }
  const methods: Method[] = [
    ...[String, Object, Buffer, URL].map((type) => ({ type })),
    { pipe: new ParsingPipe() },
    { topics: topic("t", { value: serdes.string }) },
    { json: false },
  ];

  for (const method of methods) assert.equal(await received(method), '{"id":1}');
});
