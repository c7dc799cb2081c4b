import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaModule, KafkaTemplate } from "@naru/nestjs";
import type { DynamicModule } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";

async function sendNaN(module: DynamicModule): Promise<void> {
  const options = { logger: false, abortOnError: false } as const;
  const app = await NestFactory.createApplicationContext(module, options);
  try {
    await app.get(KafkaTemplate).send("t", { mean: NaN });
  } finally {
    await app.close();
  }
}

test("the module's template sends NaN only with lossyJson", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const options = { bootstrapServers: `${BROKER}:9092`, runtime: sim.node("app") };
    await assert.rejects(sendNaN(KafkaModule.forRoot(options)), /lossyJson: true/);
    await sendNaN(KafkaModule.forRoot({ ...options, lossyJson: true }));
    await sendNaN(KafkaModule.forRootAsync({ useFactory: () => options, lossyJson: true }));

    await using consumer = kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest" });
    const values: string[] = [];
    for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
    assert.deepEqual(values, ['{"mean":null}', '{"mean":null}']);
  }));

test("the error for an object key suggests String(key) before a serde", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const id = { toString: () => "507f" };

    await assert.rejects(
      new KafkaTemplate(kafka).send("t", id as never, "book"),
      /String\(key\).*serdes\.json.*different partition/,
    );
  }));
