import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/kafkajs";

test("connect names the correct call if the constructor got broker addresses", async () => {
  for (const addresses of ["host:9092", ["host:9092"]]) {
    const admin = new Kafka(addresses as never).admin();

    await assert.rejects(admin.connect(), {
      name: "KafkaJSNonRetriableError",
      message: /Use new Kafka\(\{ brokers: \["host:9092"\] \}\)$/,
    });
  }
});
