import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, serdes, topic } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { startCluster } from "@naru/testing";

const failures = [
  ["OffsetCommit", "GROUP_ID_NOT_FOUND", "at_least_once"],
  ["TxnOffsetCommit", "TRANSACTION_ABORTABLE", "exactly_once_v2"],
] as const;

for (const [api, error, processingGuarantee] of failures) {
  test(`a repeated ${error} from ${api} and its recovery are logged once`, async () => {
    await using cluster = await startCluster({ brokers: 1, time: "virtual", seed: 1 });
    await cluster.createTopic("t");
    const lines: string[] = [];
    const log = (line: string): void => void lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };
    const runtime = cluster.runtime("app");

    await cluster.run(async () => {
      await using kafka = new Kafka({ ...cluster.clientOptions(), runtime, logger });
      const builder = new StreamsBuilder();
      builder
        .stream(topic("t", { key: serdes.string, value: serdes.string }))

        .foreach(() => {});
      await using streams = new KafkaStreams(kafka, builder, {
        applicationId: "app",
        processingGuarantee,
        commitIntervalMs: 1_000,
      });
      await streams.start();

      cluster.failNext({ api, error, times: 3 });
      await cluster.send({ topic: "t", key: "k", value: "v" });
      await runtime.clock.after(20_000);
    });

    assert.match(lines.join("\n"), new RegExp(`^streams: .*${error}.*\nstreams.*recovered\\.$`));
  });
}
