import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { Kafka, KafkaListeners, KafkaModule, KafkaTemplate } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import { NestFactory } from "@nestjs/core";

const quiet = { logger: false, abortOnError: false } as const;

for (const [extras, waitMs] of [
  [{}, 30_000],
  [{ clientCloseTimeoutMs: 2_000 }, 2_000],
] as const) {
  test(`shutdown waits ${waitMs} ms for a send with ${JSON.stringify(extras)}`, () =>
    withSimulatedBroker(1, async (sim) => {
      const options = { bootstrapServers: `${BROKER}:1`, runtime: sim.node("app") };
      const module = KafkaModule.forRoot({ ...options, closeTimeoutMs: 1_000, ...extras });
      const app = await NestFactory.createApplicationContext(module, quiet);
      const failed = assert.rejects(app.get(KafkaTemplate).send("t", "book"), /not delivered/);

      const startMs = sim.clock.monotonicMs();
      await app.close();

      assert.equal(Math.round(sim.clock.monotonicMs() - startMs), waitMs);
      await failed;
    }));
}

test("the warning about a slow handler does not assume that it awaits close()", () =>
  withSimulatedBroker(1, async (sim) => {
    const lines: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void lines.push(line) };
    const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app"), logger };
    const app = await NestFactory.createApplicationContext(KafkaModule.forRoot(options), quiet);
    await app
      .get(KafkaListeners)
      .listen("t", { groupId: "g" }, () => new Promise(() => {}))
      .start();
    await app.get(KafkaTemplate).send("t", "book");
    await sim.clock.after(2_000);

    await app.close();

    assert.match(lines.join(), /redelivered\. Check what the handler is waiting for\. If /);
  }));

test("a global module that is imported earlier can send during shutdown", () =>
  withSimulatedBroker(1, async (sim) => {
    const offsets: number[] = [];
    class Audit {
      async onApplicationShutdown(): Promise<void> {
        offsets.push((await template.send("t", "bye")).offset);
      }
    }
    const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app") };
    const imports = [{ module: Audit, global: true }, KafkaModule.forRoot(options)];
    const root = { module: class App extends Audit {}, imports };
    const app = await NestFactory.createApplicationContext(root, quiet);
    const template = app.get(KafkaTemplate);

    await app.close();

    assert.deepEqual(offsets, [0, 1]);
    await assert.rejects(template.send("t", "late"), /closed/);
  }));

test("all producers are flushed before the shutdown hook of an earlier global module", () =>
  withSimulatedBroker(1, async (sim) => {
    const events: string[] = [];
    class Exit {
      onApplicationShutdown(): void {
        events.push("hook");
      }
    }
    const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app") };
    const imports = [{ module: Exit, global: true }, KafkaModule.forRoot(options)];
    const root = { module: class App extends Exit {}, imports };
    const app = await NestFactory.createApplicationContext(root, quiet);

    const record = { topic: "t", value: "book" };
    const producer = app.get(Kafka).producer({ lingerMs: 10_000 });
    for (const sent of [app.get(KafkaTemplate).send(record), producer.send(record)])
      void sent.then(() => events.push("sent"));
    await app.close();

    assert.deepEqual(events, ["hook", "sent", "sent", "hook"]);
  }));

test("a send that cannot be flushed leaves time for the rest of the shutdown", () =>
  withSimulatedBroker(
    1,
    async (sim) => {
      let sent: Promise<{ offset: number }> | undefined;
      class Audit {
        onApplicationShutdown(): void {
          sent = app.get(KafkaTemplate).send("t", "stopped");
        }
      }
      const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app") };
      const imports = [{ module: Audit, global: true }, KafkaModule.forRoot(options)];
      const app = await NestFactory.createApplicationContext({ module: Object, imports }, quiet);
      const stuck = app.get(Kafka).producer().send({ topic: "missing", value: "book" });

      await Promise.all([assert.rejects(stuck, /not delivered/), app.close()]);

      assert.equal((await sent)?.offset, 0);
    },
    { config: { "auto.create.topics.enable": false } },
  ));
