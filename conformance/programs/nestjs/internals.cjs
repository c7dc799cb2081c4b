// Checks the behavior that depends on NestJS's internals, which differ between major versions.
//
//   node internals.cjs BOOTSTRAP
const assert = require("node:assert/strict");
const events = require("node:events");
const { test } = require("node:test");
const { setTimeout } = require("node:timers/promises");
const { Scope } = require("@nestjs/common");
const { APP_GUARD, LazyModuleLoader, NestFactory } = require("@nestjs/core");
const { KafkaListener, KafkaModule, KafkaTemplate } = require("naru/nestjs");

const [bootstrapServers] = process.argv.slice(2);

class HttpGuard {
  canActivate() {
    return false;
  }
}

function moduleOf(metadata) {
  // oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module has only metadata
  return { module: class App {}, ...metadata };
}

function create(metadata, logger = false) {
  return NestFactory.createApplicationContext(moduleOf(metadata), { logger, abortOnError: false });
}

/** Returns the providers of a listener, and of a global guard that rejects every record. */
function guardedListener(topic, handler) {
  class Orders {
    save(message) {
      return handler(message);
    }
  }
  const options = { topics: topic, groupId: topic, consumer: { autoOffsetReset: "earliest" } };
  const method = Object.getOwnPropertyDescriptor(Orders.prototype, "save");
  KafkaListener(options)(Orders.prototype, "save", method);
  return [Orders, { provide: APP_GUARD, useClass: HttpGuard }];
}

void test("handlers finish before the shutdown hooks, and the last hook can send", async () => {
  const [steps, handler] = [[], new events.EventEmitter()];
  const started = events.once(handler, "start");
  const listener = guardedListener("shutdown", async () => {
    handler.emit("start");
    await setTimeout(200);
    steps.push("handled");
  });
  const hooks = {
    provide: "hooks",
    inject: [KafkaTemplate],
    useFactory: (template) => ({
      onModuleDestroy: () => steps.push("destroyed"),
      onApplicationShutdown: () => template.send("shutdown", "bye").then(() => steps.push("sent")),
    }),
  };
  const app = await create({
    imports: [
      moduleOf({ global: true, providers: [hooks] }),
      KafkaModule.forRoot({ bootstrapServers, inheritAppConfig: false }),
      moduleOf({ imports: [moduleOf({ providers: [hooks] })] }),
    ],
    providers: [...listener, hooks],
  });

  const template = app.get(KafkaTemplate);
  await template.send("shutdown", "book");
  await started;
  await app.close();

  assert.deepEqual(steps, [
    "handled",
    "destroyed",
    "destroyed",
    "destroyed",
    "sent",
    "sent",
    "sent",
  ]);
  await assert.rejects(template.send("shutdown", "late"), /closed/);
});

void test("a global guard requires inheritAppConfig, and applies with true", async () => {
  const providers = guardedListener("guarded", assert.fail);
  await assert.rejects(
    create({ imports: [KafkaModule.forRoot({ bootstrapServers })], providers }),
    /guard HttpGuard.*inheritAppConfig/,
  );

  const { promise: rejected, resolve } = Promise.withResolvers();
  const log = (line) => line.includes("Forbidden resource") && resolve();
  const imports = [KafkaModule.forRoot({ bootstrapServers, inheritAppConfig: true })];
  const app = await create({ imports, providers }, { log() {}, error: log, warn: log });

  await app.get(KafkaTemplate).send("guarded", "book");
  await rejected;
  await app.close();
});

void test("a class gets parsed JSON, and a scoped factory or lazy module with a listener fails", async () => {
  const { promise: order, resolve } = Promise.withResolvers();
  const [Orders] = guardedListener("parsed", resolve);
  Reflect.defineMetadata("design:paramtypes", [HttpGuard], Orders.prototype, "save");
  const [Hidden] = guardedListener("hidden", assert.fail);
  const factory = { provide: "hidden", useFactory: () => new Hidden(), scope: Scope.REQUEST };
  const imports = [KafkaModule.forRoot({ bootstrapServers })];
  const app = await create({ imports, providers: [Orders, factory] });

  await app.get(KafkaTemplate).send("parsed", { id: 1 });
  assert.deepEqual(await order, { id: 1 });
  await assert.rejects(app.resolve("hidden"), /scoped factory hidden/);
  const lazy = moduleOf({ providers: [Hidden] });
  await assert.rejects(
    app.get(LazyModuleLoader).load(() => lazy),
    /lazily/,
  );
  await app.close();
});

void test("listeners whose classes have the same name keep their own parameter types", async () => {
  const [parsed, text] = [Promise.withResolvers(), Promise.withResolvers()];
  const [Parsing] = guardedListener("same-name-dto", parsed.resolve);
  const [Plain] = guardedListener("same-name-text", text.resolve);
  Reflect.defineMetadata("design:paramtypes", [HttpGuard], Parsing.prototype, "save");
  Reflect.defineMetadata("design:paramtypes", [String], Plain.prototype, "save");
  const imports = [KafkaModule.forRoot({ bootstrapServers })];
  const app = await create({ imports, providers: [Parsing, Plain] });

  for (const topic of ["same-name-dto", "same-name-text"])
    await app.get(KafkaTemplate).send(topic, { id: 1 });
  const received = await Promise.all([parsed.promise, text.promise]);
  await app.close();

  assert.deepEqual(received, [{ id: 1 }, '{"id":1}']);
});

void test("a second forRoot is rejected", async () => {
  const imports = ["a", "b"].map((clientId) => KafkaModule.forRoot({ bootstrapServers, clientId }));
  await assert.rejects(create({ imports }), /twice/);
});
