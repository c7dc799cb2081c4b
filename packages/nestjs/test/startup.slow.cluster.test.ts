// oxlint-disable typescript/no-extraneous-class -- a Nest module has only metadata
import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListener, KafkaListeners, KafkaModule } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { Scope, type DynamicModule, type Provider } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";

class Orders {
  save(): void {}
}
const method = Object.getOwnPropertyDescriptor(Orders.prototype, "save")!;
KafkaListener({ topics: "t", groupId: "g" })(Orders.prototype, "save", method);

const bootstrapServers = `${BROKER}:9092`;

function create(module: DynamicModule, providers: Provider[] = [Orders]) {
  const root = { module: class App {}, imports: [module], providers };
  return NestFactory.createApplicationContext(root, { logger: false, abortOnError: false });
}

test("with autoStartup: false, listeners start only on request", () =>
  withSimulatedBroker(1, async (sim) => {
    const options = { bootstrapServers, runtime: sim.node("app") };

    for (const module of [
      KafkaModule.forRoot({ ...options, autoStartup: false }),
      KafkaModule.forRootAsync({ useFactory: () => options, autoStartup: false }),
      KafkaModule.forRootAsync({ useFactory: () => ({ ...options, autoStartup: false }) }),
    ]) {
      const app = await create(module);
      const listeners = app.get(KafkaListeners);
      assert.equal(listeners.states()[0]?.status, "stopped");

      await listeners.start();
      assert.equal(listeners.states()[0]?.status, "running");
      await app.close();
    }

    const invalid = KafkaModule.forRoot({ ...options, autoStartup: "false" as never });
    await assert.rejects(create(invalid), /autoStartup is "false", expected a boolean/);
  }));

test("a repeated bootstrap hook registers the listeners once", () =>
  withSimulatedBroker(1, async (sim) => {
    const app = await create(KafkaModule.forRoot({ bootstrapServers, runtime: sim.node("app") }));

    await (app as unknown as { callBootstrapHook(): Promise<void> }).callBootstrapHook();

    assert.equal(app.get(KafkaListeners).states().length, 1);
    await app.close();
  }));

const factory = { provide: "orders", useFactory: async () => new Orders(), scope: Scope.REQUEST };

for (const [name, providers, expected] of [
  ["is rejected", [factory], /^INFO .*Orders\.save.*(\n.*Orders\.save, .* orders creates.*){2}$/],
  ["is not reported if another provider runs it", [factory, Orders], /^$/],
  ["is not suspected without such a factory", [{ provide: "orders", useValue: 1 }], /^$/],
] as const) {
  test(`the listener of a scoped factory with a string token ${name}`, () =>
    withSimulatedBroker(1, async (sim) => {
      const lines: string[] = [];
      const warn = (line: string) => void lines.push(line);
      const logger = { ...silentLogger, warn, info: (line: string) => warn(`INFO ${line}`) };
      const module = KafkaModule.forRoot({ bootstrapServers, runtime: sim.node("app"), logger });
      const app = await create(module, [...providers]);

      for (const _ of [1, 2]) await app.resolve("orders").catch((error) => warn(String(error)));

      assert.match(lines.join("\n"), expected);
      await app.close();
    }));
}

test("25 listeners open 76 sockets to one broker", (t) =>
  withSimulatedBroker(1, async (sim) => {
    const runtime = sim.node("app");
    const connect = t.mock.method(runtime.network, "connect");
    const app = await create(KafkaModule.forRoot({ bootstrapServers, runtime }), []);
    const listeners = app.get(KafkaListeners);

    for (let at = 0; at < 25; at += 1) listeners.listen("t", { groupId: `g${at}` }, () => {});
    await listeners.start();
    await sim.clock.after(10_000);

    assert.equal(connect.mock.callCount(), 76);
    await app.close();
  }));
