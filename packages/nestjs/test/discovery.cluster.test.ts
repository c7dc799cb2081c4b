// Goal: a listener runs with its guards however it is provided or wrapped, or else fails to load.
// oxlint-disable typescript/no-extraneous-class -- a Nest module has only metadata
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListener, KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import {
  Scope,
  UseGuards,
  type INestApplicationContext,
  type Provider,
  type Type,
} from "@nestjs/common";
import {
  APP_FILTER,
  APP_GUARD,
  APP_INTERCEPTOR,
  APP_PIPE,
  LazyModuleLoader,
  NestFactory,
} from "@nestjs/core";

const decorators: Record<string, MethodDecorator> = {
  groupless: KafkaListener({ topics: "t" }),
  listener: KafkaListener({ topics: "t", groupId: "g" }),
  deny: UseGuards({ canActivate: () => false }),
  allow: UseGuards({ canActivate: () => true }),
  wrapper(_target, _name, descriptor: PropertyDescriptor) {
    const { value } = descriptor;
    descriptor.value = (...args: unknown[]) => value(...args);
  },
};

class ForHttp {
  canActivate(): void {}
  intercept(): void {}
  transform(): void {}
  catch(): object {
    return { statusCode: 500 };
  }
}

function ordersWith(names: string) {
  const saved: string[] = [];
  class Orders {
    save(order: string): void {
      saved.push(order);
    }
  }

  const { prototype } = Orders;
  const method = Object.getOwnPropertyDescriptor(prototype, "save")!;
  for (const name of names.split(" ").toReversed()) decorators[name]!(prototype, "save", method);
  Object.defineProperty(prototype, "save", method);
  return { Orders, saved };
}

/** Sends one record to an application, and returns its log. */
async function run(providers: Provider[], extras = {}): Promise<string> {
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);

  await withSimulatedBroker(1, async (sim) => {
    const logger = {
      ...silentLogger,
      info: (line: string) => log(`INFO ${line}`),
      warn: log,
      error: log,
    };
    const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app"), logger };
    const app = await NestFactory.createApplicationContext(
      {
        module: class App {},
        imports: [KafkaModule.forRoot({ ...options, ...extras })],
        providers,
      },
      { logger: false, abortOnError: false },
    );

    await app.get(KafkaTemplate).send("t", "book");
    await sim.clock.after(2_000);
    await app.close();
  });
  return lines.join("\n");
}

for (const order of [
  "wrapper listener deny",
  "listener wrapper deny",
  "allow wrapper deny listener",
]) {
  test(`a guard applies with the decorators ${order}`, async () => {
    const { Orders, saved } = ordersWith(order);

    assert.match(await run([Orders]), /Forbidden resource/);
    assert.deepEqual(saved, []);
  });
}

test("a request-scoped factory provides a listener", async () => {
  const { Orders, saved } = ordersWith("listener");

  assert.equal(
    await run([{ provide: Orders, useFactory: () => new Orders(), scope: Scope.REQUEST }]),
    "",
  );
  assert.deepEqual(saved, ["book"]);
});

function offline(providers: Provider[]): Promise<INestApplicationContext> {
  const imports = [KafkaModule.forRoot({ logger: silentLogger, autoStartup: false })];
  const options = { logger: false, abortOnError: false } as const;
  return NestFactory.createApplicationContext({ module: class {}, imports, providers }, options);
}

test("each load of a lazy module with a listener fails, and other modules load", async (t) => {
  const app = await offline([]);
  t.after(() => app.close());
  const loader = app.get(LazyModuleLoader);
  const inner = { module: class {}, providers: [ordersWith("listener").Orders] };
  const lazy = { module: class {}, imports: [inner] };

  await assert.rejects(
    loader.load(() => lazy),
    /listeners of Orders.* lazily/,
  );
  await loader.load(() => ({ module: class {} }));
  await assert.rejects(
    loader.load(() => lazy),
    /listeners of Orders.* lazily/,
  );
});

test("a scoped factory fails if it creates a listener that was not started", async (t) => {
  const { Orders } = ordersWith("listener");
  const factory = (provide: string, useFactory: () => object): Provider => ({
    provide,
    useFactory,
    scope: Scope.REQUEST,
  });
  const app = await offline([factory("hidden", () => new Orders()), factory("other", () => ({}))]);
  t.after(() => app.close());
  const providers = [factory("lazy", () => new Orders())];
  const lazy = await app.get(LazyModuleLoader).load(() => ({ module: class {}, providers }));

  await app.resolve("other");
  await assert.rejects(app.resolve("hidden"), /Orders.save.* factory hidden/);
  await assert.rejects(lazy.resolve("lazy"), /Orders.save.* factory lazy/);
});

test("a global enhancer requires inheritAppConfig, but only beside a listener", async () => {
  const { Orders } = ordersWith("listener");
  for (const provide of [APP_GUARD, APP_INTERCEPTOR, APP_PIPE, APP_FILTER]) {
    for (const scope of [Scope.DEFAULT, Scope.REQUEST])
      await assert.rejects(
        offline([Orders, { provide, useClass: ForHttp, scope }]),
        /ForHttp\..*inheritAppConfig: false.*inheritAppConfig: true/,
      );
  }

  await (await offline([{ provide: APP_FILTER, useClass: ForHttp }])).close();
});

for (const [listener, token] of [
  ["listener", "SQL"],
  ["groupless", undefined],
] as const) {
  test(`a request-scoped factory that aliases a listener does not repeat it (${listener})`, async () => {
    const { Orders, saved } = ordersWith(listener);
    class SqlOrders extends Orders {}
    const alias = {
      provide: Orders,
      useFactory: (orders: object) => orders,
      inject: [token ?? SqlOrders],
    };
    const named = { provide: "SQL", useExisting: SqlOrders };

    const log = await run([{ ...alias, scope: Scope.REQUEST }, SqlOrders, named]);
    assert.doesNotMatch(log, /^(?!INFO)./m);
    assert.deepEqual(saved, ["book"]);
  });
}

for (const relation of ["sibling", "superclass"]) {
  test(`scoped factories of a class and its ${relation} both run an inherited listener`, async () => {
    const { Orders, saved } = ordersWith("groupless");
    const types = [
      class extends Orders {},
      relation === "sibling" ? class extends Orders {} : Orders,
    ];

    await run(
      types.map((Each) => ({ provide: Each, useFactory: () => new Each(), scope: Scope.REQUEST })),
    );

    assert.deepEqual(saved, ["book", "book"]);
  });
}

function scoped(provide: string | Type, useClass: Type): Provider {
  return { provide, useClass, scope: Scope.REQUEST };
}

for (const [inheritAppConfig, expected] of [
  [false, /will be retried/],
  [true, /^$/],
] as const) {
  test(`a request-scoped global filter requires inheritAppConfig: true (${inheritAppConfig})`, async () => {
    const { Orders } = ordersWith("listener deny");
    const providers = [scoped(Orders, Orders), scoped(APP_FILTER, ForHttp)];

    assert.match(await run(providers, { inheritAppConfig }), expected);
  });
}

test("startup fails if a singleton would skip a request-scoped global guard or pipe", async () => {
  const runWith = (token: string) =>
    run([ordersWith("listener").Orders, scoped(token, ForHttp)], { inheritAppConfig: true });

  for (const token of [APP_GUARD, APP_PIPE])
    await assert.rejects(runWith(token), /listeners of Orders.* ForHttp .*inheritAppConfig: false/);
  for (const token of [APP_INTERCEPTOR, APP_FILTER])
    assert.match(await runWith(token), /^INFO .* ForHttp does not apply/);
});

test("a request-scoped global whose constructor fails is named once", async () => {
  const { Orders, saved } = ordersWith("listener");
  class Session {
    readonly user = assert.fail("no cookies");
  }

  const log = await run(
    [scoped(Orders, Orders), scoped(APP_GUARD, Session), scoped(APP_PIPE, ForHttp)],
    { inheritAppConfig: true },
  );

  assert.deepEqual(log.match(/The global \w+ \w+/g), ["The global guard Session"]);
  assert.deepEqual(saved, []);
});
