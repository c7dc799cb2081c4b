// Goal: a listener runs with its guards however it is provided or wrapped, or else is reported.
// oxlint-disable typescript/no-extraneous-class -- a Nest module has only metadata
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListener, KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { Scope, UseGuards, type Provider, type Type } from "@nestjs/common";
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
async function run(providers: Provider[], lazy: Provider[] = [], extras = {}): Promise<string> {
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
    await app.get(LazyModuleLoader).load(() => ({ module: class Lazy {}, providers: lazy }));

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

test("a listener in a lazy module is reported", async () => {
  assert.match(await run([], [ordersWith("listener").Orders]), /listeners of Orders.* lazily/);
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

class ForHttp {
  catch(): object {
    return { statusCode: 500 };
  }
}

for (const [inheritAppConfig, expected] of [
  [undefined, /^INFO .*ForHttp does not apply.*inheritAppConfig: true\.\n.*will be retried/],
  [true, /^An exception filter returned a value.*$/],
] as const) {
  test(`a request-scoped global filter requires inheritAppConfig: true (${inheritAppConfig})`, async () => {
    const { Orders } = ordersWith("listener deny");
    const providers = [scoped(Orders, Orders), scoped(APP_FILTER, ForHttp)];

    assert.match(await run(providers, [], { inheritAppConfig }), expected);
  });
}

test("of the request-scoped globals that a singleton skips, only guards and pipes warn", async () => {
  const globals = [APP_GUARD, APP_INTERCEPTOR, APP_PIPE, APP_FILTER].map((each) =>
    scoped(each, ForHttp),
  );

  const log = await run([ordersWith("listener").Orders, ...globals]);

  assert.deepEqual(log.match(/^INFO|SKIPPED/gm), ["SKIPPED", "INFO", "SKIPPED", "INFO"]);
});

test("a request-scoped global whose constructor fails is named once", async () => {
  const { Orders, saved } = ordersWith("listener");
  class Session {
    readonly user = assert.fail("no cookies");
  }

  const log = await run([
    scoped(Orders, Orders),
    scoped(APP_GUARD, Session),
    scoped(APP_PIPE, ForHttp),
  ]);

  assert.deepEqual(log.match(/The global \w+ \w+/g), ["The global guard Session"]);
  assert.deepEqual(saved, []);
});
