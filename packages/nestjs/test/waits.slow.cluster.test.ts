import assert from "node:assert/strict";
import { test } from "node:test";
import { importCompiled } from "@naru/harness/compile-decorators";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { Hold, type ListenerRecord } from "@naru/nestjs";
import { silentLogger } from "@naru/runtime";
import type { DynamicModule } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";

const source = new URL("apps/reminder-app.ts", import.meta.url);
const { reminderModule } = (await importCompiled(source, "legacy")) as {
  reminderModule: (options: object, remind: (record: ListenerRecord) => void) => DynamicModule;
};

test("a provider's listener has a delay and a rate limit, and its hold uses no attempt", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const calls: string[] = [];
    const runtime = sim.node("app");
    const options = { bootstrapServers: `${BROKER}:9092`, runtime, logger: silentLogger };
    const module = reminderModule(options, ({ offset, timestamp }) => {
      const seconds = Math.round((runtime.clock.nowMs() - timestamp) / 1_000);
      if (calls.push(`${offset} after ${seconds} s`) === 1) throw new Hold("", { delayMs: 15_000 });
    });
    const app = await NestFactory.createApplicationContext(module, {
      logger: false,
      abortOnError: false,
    });

    await kafka.producer().send(["a", "b"].map((value) => ({ topic: "t", value })));
    await sim.clock.after(120_000);
    await app.close();
    assert.deepEqual(calls, ["0 after 60 s", "0 after 75 s", "1 after 85 s"]);
  }));
