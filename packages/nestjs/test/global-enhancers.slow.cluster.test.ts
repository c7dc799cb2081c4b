// Goal: a global enhancer that fails a record is named, and `inheritAppConfig: false` skips it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListener, KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { Catch, Injectable, Scope, UseGuards } from "@nestjs/common";
import type { CallHandler, Provider } from "@nestjs/common";
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, APP_PIPE, NestFactory } from "@nestjs/core";
import { catchError, map, of } from "rxjs";

interface Setup {
  readonly inheritAppConfig?: boolean;
  readonly handler?: () => void;
  readonly localGuard?: () => boolean;
  readonly scope?: Scope;
}

interface Outcome {
  isCommitted: boolean;
  readonly logs: string[];
  /** The log lines that name the option. */
  readonly hints: string[];
}

/** Sends one record to an application with a global enhancer, and allows several retries. */
async function run(enhancer: Provider, setup: Setup = {}): Promise<Outcome> {
  const { inheritAppConfig, handler, localGuard = () => true, scope = Scope.DEFAULT } = setup;
  class Orders {
    save(): void {
      handler?.();
    }
  }
  const method = Object.getOwnPropertyDescriptor(Orders.prototype, "save")!;
  KafkaListener({ topics: "orders", groupId: "shop" })(Orders.prototype, "save", method);
  UseGuards({ canActivate: localGuard })(Orders);
  Injectable({ scope })(Orders);

  const outcome: Outcome = { isCommitted: false, logs: [], hints: [] };
  const log = (line: string): void =>
    void (line.includes("inheritAppConfig: false") ? outcome.hints : outcome.logs).push(line);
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
  test(`a global ${kind} that ${behavior} is named once, and can be skipped`, async () => {
    const { isCommitted, hints, logs } = await run(enhancer);
    assert.deepEqual([isCommitted, hints.length], [false, 1]);
    assert.match(hints[0]!, new RegExp(`global ${kind} HttpOnly failed`));
    assert.match(logs[0]!, /no request|Forbidden resource/);

    const skipped = await run(enhancer, { inheritAppConfig: false });
    assert.deepEqual(skipped, { isCommitted: true, hints: [], logs: [] });
  });
}

test("a global filter that throws its own error is named, and can be skipped", async () => {
  const filter = httpOnly(APP_FILTER, fail);
  assert.match((await run(filter, { handler })).hints.join(), /exception filter HttpOnly/);

  const { logs } = await run(filter, { handler, inheritAppConfig: false });
  assert.match(logs[0]!, /database down/);
});

test("a request-scoped listener logs the warning once", async () => {
  const { hints } = await run(httpOnly(APP_GUARD, fail), { scope: Scope.REQUEST });
  assert.equal(hints.length, 1);
});

test("a global enhancer is not named for a handler's error", async () => {
  class RangeFilter {
    readonly catch = fail;
  }
  Catch(RangeError)(RangeFilter);

  for (const enhancer of [
    httpOnly(APP_GUARD, () => of(false, true)),
    httpOnly(APP_INTERCEPTOR, (next) => next.handle().pipe(catchError(fail))),
    { provide: APP_FILTER, useValue: { catch: (caught: Error) => Promise.reject(caught) } },
    { provide: APP_FILTER, useClass: RangeFilter },
  ]) {
    const { isCommitted, hints } = await run(enhancer, { handler });
    assert.deepEqual([isCommitted, hints], [false, []]);
  }
});

test("a listener's own guard still applies with inheritAppConfig: false", async () => {
  const setup = { inheritAppConfig: false, localGuard: () => false };
  const { logs, hints } = await run(httpOnly(APP_GUARD, fail), setup);
  assert.match(logs[0]!, /Forbidden resource/);
  assert.deepEqual(hints, []);
});

test("a request-scoped global guard is created for each record, or reported as skipped", async () => {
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
    hints: [],
  });
  assert.match(
    (await run(guard)).logs.join(),
    /TenantGuard does not apply to the listeners of Orders/,
  );
  assert.deepEqual((await run(guard, { inheritAppConfig: false })).logs, []);
});
