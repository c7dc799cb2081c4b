import assert from "node:assert/strict";
import { test } from "node:test";
import type { InterceptedRequest } from "@naru/broker/tools";
import { Kafka } from "@naru/client";
import { RequestInterceptor } from "./request-interceptor.ts";
import { startCluster } from "./start-cluster.ts";

for (const [software, cause] of [
  ["confluent-kafka-javascript", /Likely cause: .* every 5 s .* auto.commit.interval.ms/],
  ["naru", /Likely cause: .* does not commit/],
] as const) {
  test(`a timeout names the likely reason why ${software} has not committed a fetched record`, async (t) => {
    const intercept = Reflect.get(RequestInterceptor.prototype, "intercept");
    function asSoftware(this: RequestInterceptor, request: InterceptedRequest): unknown {
      if (request.api === "ApiVersions")
        Object.assign(request.body!, { clientSoftwareName: software });
      return intercept.call(this, request);
    }
    t.mock.method(RequestInterceptor.prototype, "intercept", asSoftware);

    await using cluster = await startCluster({ time: "virtual", brokers: 1, topics: ["orders"] });
    const kafka = new Kafka({ ...cluster.clientOptions(), runtime: cluster.runtime("shop") });
    const consumer = kafka.consumer({
      groupId: "billing",
      topics: ["orders"],
      autoOffsetReset: "earliest",
      enableAutoCommit: false,
    });
    await cluster.send({ topic: "orders", value: "book" });
    await cluster.run(consumer.poll());

    await assert.rejects(cluster.waitUntilConsumed("billing", { timeoutMs: 1_000 }), cause);
  });
}

test("a timeout reports that a new partition is not assigned", async () => {
  await using cluster = await startCluster({ time: "virtual", brokers: 1 });
  await cluster.createTopic("orders", { numPartitions: 1 });
  const on = (name: string): Kafka =>
    new Kafka({ ...cluster.clientOptions(), runtime: cluster.runtime(name) });
  const consumer = on("shop").consumer({ groupId: "billing", topics: ["orders"] });
  await cluster.run(consumer.poll({ timeoutMs: 10_000 }));

  await cluster.run(
    on("admin")
      .admin()
      .createPartitions([{ name: "orders", totalCount: 2 }]),
  );
  await cluster.send({ topic: "orders", partition: 1, value: "book" });

  await assert.rejects(
    cluster.waitUntilConsumed("billing", { timeoutMs: 1_000 }),
    /Likely cause: orders-1 is not assigned to any member/,
  );
});
