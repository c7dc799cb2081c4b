import "reflect-metadata";
import assert from "node:assert/strict";
import { test } from "node:test";
import { DltHandler, KafkaListener } from "@naru/listener";
import { Module, UseGuards } from "@nestjs/common";
import { APP_FILTER, ExternalContextCreator, NestFactory } from "@nestjs/core";
import { of, throwError } from "rxjs";
import { HandlerContext, type HandlerOptions } from "./handler-context.ts";

/** Calls a handler that throws, with a global exception filter installed. */
async function filtered(
  thrown: unknown,
  filter: (error: unknown) => unknown,
  options: HandlerOptions = {},
): Promise<unknown> {
  class Orders {
    save(): never {
      throw thrown;
    }
  }
  const providers = [Orders, { provide: APP_FILTER, useValue: { catch: filter } }];
  // oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module has only metadata
  class App {}
  Module({ providers })(App);
  const app = await NestFactory.createApplicationContext(App, { logger: false });
  try {
    const context = new HandlerContext(app.get(ExternalContextCreator), options);
    return await context.wrap({ instance: app.get(Orders), method: "save" })("order", {});
  } finally {
    await app.close();
  }
}

const down = new Error("down");

test("an error is rethrown if the exception filter returns an error", async () => {
  await assert.rejects(
    filtered(down, (error) => error),
    down,
  );
  await assert.rejects(
    filtered(down, async () => new RangeError("mapped")),
    /mapped/,
  );
  await assert.rejects(
    filtered(down, (error) => of(error)),
    down,
  );
  await assert.rejects(
    filtered(down, (error) => throwError(() => error)),
    down,
  );
  await assert.rejects(
    filtered({ status: 503 }, (error) => error),
    { status: 503 },
  );
});

test("an error counts as handled if the exception filter returns a value that is not an error", async () => {
  const warnings: string[] = [];
  const warn = (line: string) => void warnings.push(line);

  assert.equal(await filtered(down, () => "skipped", { warn }), "skipped");
  assert.match(warnings.join(), /committed without a retry/);
});

test("an async exception filter can return a failing Observable", async () => {
  await assert.rejects(
    filtered(down, async (error) => throwError(() => error)),
    down,
  );
});

test("commitOnReturnedError counts a returned error as handled", async () => {
  assert.equal(await filtered(down, (error) => error, { commitOnReturnedError: true }), down);
});

// A filter written for HTTP throws when it is called for a record.
test("an error thrown by the exception filter is propagated", async () => {
  await assert.rejects(
    filtered(down, () => assert.fail("no response")),
    /no response/,
  );
});

for (const [name, decorator] of Object.entries({
  DltHandler: DltHandler(),
  KafkaListener: KafkaListener({ topics: "orders" }),
})) {
  test(`a wrapped @${name} method keeps its guards`, async (t) => {
    class Orders {
      save() {}
    }
    const wrapper = () => ({ value: () => "unguarded" });
    const decorators = [wrapper, UseGuards({ canActivate: () => false }), decorator];
    const declared = Object.getOwnPropertyDescriptor(Orders.prototype, "save");
    const wrapped = Reflect.decorate(decorators as never, Orders.prototype, "save", declared);
    Object.defineProperty(Orders.prototype, "save", wrapped);
    Module({})(Orders);
    const app = await NestFactory.createApplicationContext(Orders, { logger: false });
    t.after(() => app.close());

    const context = new HandlerContext(app.get(ExternalContextCreator), {});
    const handler = context.wrap({ instance: app.get(Orders), method: "save" });
    await assert.rejects(async () => handler("order", {}), /Forbidden/);
  });
}
