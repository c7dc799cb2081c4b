// Goal: `inheritAppConfig: true` applies a global enhancer, and `false` skips it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListener, KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { Injectable, Scope, UseGuards } from "@nestjs/common";
import type { CallHandler, Provider } from "@nestjs/common";
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, APP_PIPE, NestFactory } from "@nestjs/core";
import { map, of } from "rxjs";

interface Setup {
  readonly inheritAppConfig?: boolean;
  readonly handler?: () => void;
  readonly localGuard?: () => boolean;
  readonly scope?: Scope;
}

interface Outcome {
  isCommitted: boolean;
  readonly logs: string[];
}

/** Sends one record to an application with a global enhancer, and allows several retries. */
async function run(enhancer: Provider, setup: Setup = {}): Promise<Outcome> {
  const {
    inheritAppConfig = true,
    handler,
    localGuard = () => true,
    scope = Scope.DEFAULT,
  } = setup;
  class Orders {
    save(): void {
      handler?.();
    }
  }
  const method = Object.getOwnPropertyDescriptor(Orders.prototype, "save")!;
  KafkaListener({ topics: "orders", groupId: "shop" })(Orders.prototype, "save", method);
  UseGuards({ canActivate: localGuard })(Orders);
  Injectable({ scope })(Orders);

  const outcome: Outcome = { isCommitted: false, logs: [] };
  const log = (line: string): void => void outcome.logs.push(line);
  const logger = { ...silentLogger, level: "warn", warn: log, error: log } as const;

  await withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.admin().createTopic({ name: "orders" });
    const runtime = sim.node("app");
    const options = { bootstrapServers: `${BROKER}:9092`, runtime, logger, inheritAppConfig };
    const app = await NestFactory.createApplicationContext(
      // oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module has only metadata
      { module: class {}, imports: [KafkaModule.forRoot(options)], providers: [Orders, enhancer] },
      { logger: false, abortOnError: false },
    );

    await app.get(KafkaTemplate).send("orders", "book");
    await runtime.clock.after(2_000);
    await app.close();
    outcome.isCommitted = (await kafka.admin().listConsumerGroupOffsets("shop"))[0]?.offset === 1;
  });
  return outcome;
}

function fail(): never {
  throw new TypeError("no request");
}

function handler(): never {
  throw new Error("database down");
}

/** Returns an enhancer of any kind. The private field checks that `this` is preserved. */
function httpOnly(provide: string, body: (next: CallHandler) => unknown): Provider {
  class HttpOnly {
    readonly #body = body;

    intercept(_: unknown, next: CallHandler): unknown {
      return this.#body(next);
    }
  }
  // oxlint-disable-next-line typescript/unbound-method -- it stays a method of the same class
  const { intercept: method } = HttpOnly.prototype;
  Object.assign(HttpOnly.prototype, { canActivate: method, transform: method, catch: method });
  return { provide, useClass: HttpOnly };
}

for (const [kind, behavior, enhancer] of [
  ["guard", "returns false", httpOnly(APP_GUARD, () => false)],
  ["guard", "emits false", httpOnly(APP_GUARD, () => of(true, false))],
  ["guard", "rejects", httpOnly(APP_GUARD, async () => fail())],
  ["interceptor", "throws", httpOnly(APP_INTERCEPTOR, fail)],
  [
    "interceptor",
    "fails after the handler",
    httpOnly(APP_INTERCEPTOR, async (next) => next.handle().pipe(map(fail))),
  ],
  ["pipe", "throws", httpOnly(APP_PIPE, fail)],
] as const) {
  test(`a global ${kind} that ${behavior} fails the record, and can be skipped`, async () => {
    const { isCommitted, logs } = await run(enhancer);
    assert.equal(isCommitted, false);
    assert.match(logs[0]!, /no request|Forbidden resource/);

    const skipped = await run(enhancer, { inheritAppConfig: false });
    assert.deepEqual(skipped, { isCommitted: true, logs: [] });
  });
}

test("a global filter that throws its own error fails the record, and can be skipped", async () => {
  const filter = httpOnly(APP_FILTER, fail);
  assert.match((await run(filter, { handler })).logs.join(), /no request/);

  const { logs } = await run(filter, { handler, inheritAppConfig: false });
  assert.match(logs[0]!, /database down/);
});

test("a listener's own guard still applies with inheritAppConfig: false", async () => {
  const setup = { inheritAppConfig: false, localGuard: () => false };
  const { logs } = await run(httpOnly(APP_GUARD, fail), setup);
  assert.match(logs[0]!, /Forbidden resource/);
});

test("a request-scoped global guard is created for each record, or skipped on request", async () => {
  class TenantGuard {
    readonly #isAllowed = true;

    canActivate(): boolean {
      return this.#isAllowed;
    }
  }
  const guard = { provide: APP_GUARD, useClass: TenantGuard, scope: Scope.REQUEST };

  assert.deepEqual(await run(guard, { scope: Scope.REQUEST }), {
    isCommitted: true,
    logs: [],
  });
  assert.deepEqual((await run(guard, { inheritAppConfig: false })).logs, []);
});
