// Runs one topology over a backlog: run.ts TRIAL-AS-JSON. Throughput.java is its equivalent.
import * as fs from "node:fs";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { rocksDbStorage } from "@naru/streams/rocksdb";
import type { Order } from "./backlog.ts";
import {
  type Checkpoint,
  GRACE_MS,
  inputTopics,
  JOIN_WITHIN_MS,
  type Shape,
  type Trial,
  WINDOW_MS,
} from "./throughput-load.ts";

const trial = JSON.parse(process.argv[2]!) as Trial;
const { recordCount, bootstrapServers, applicationId, stateDir } = trial;
const builder = new StreamsBuilder();
const backlogProcessed = Promise.withResolvers<void>();
let processedCount = 0;

function pauseAt(checkpoint: Checkpoint): void {
  fs.writeSync(1, `${checkpoint}\n`);
  fs.readSync(0, Buffer.alloc(1));
}

function countRecord(): void {
  processedCount += 1;
  if (processedCount === 1) pauseAt("first");
  if (processedCount === recordCount / 2) pauseAt("half");
  if (processedCount === recordCount) {
    pauseAt("last");
    backlogProcessed.resolve();
  }
}

const jsonTopic = <Value>(name: string) =>
  topic(name, { key: serdes.string, value: serdes.json<Value>() });
const source = (name: string) => builder.stream(jsonTopic<Order>(name)).peek(countRecord);

const topologies: Record<Shape, () => void> = {
  count: () =>
    source(inputTopics.orders)
      .groupByKey()
      .count()
      .toStream()
      .to(topic(applicationId, { key: serdes.string, value: serdes.long })),
  window: () =>
    source(inputTopics.orders)
      .groupByKey()
      .windowedBy({ sizeMs: WINDOW_MS, graceMs: GRACE_MS })
      .aggregate(
        () => ({ orders: 0, cents: 0, lastItem: "" }),
        (_key, order, sum) => ({
          orders: sum.orders + 1,
          cents: sum.cents + order!.cents,
          lastItem: order!.item,
        }),
      )
      .toStream(({ key, window }) => `${key} ${window.start}`)
      .to(jsonTopic(applicationId)),
  join: () =>
    source(inputTopics.orders)
      .join(
        source(inputTopics.payments),
        ({ id, item, cents }, payment) => ({ id, item, cents, paid: payment.cents }),
        { withinMs: JOIN_WITHIN_MS, graceMs: GRACE_MS },
      )
      .to(jsonTopic(applicationId)),
};
topologies[trial.shape]();

await using kafka = new Kafka({ bootstrapServers });
const streams = new KafkaStreams(kafka, builder, {
  applicationId,
  stateDir,
  ...(trial.variant === "rocksdb" && { storage: rocksDbStorage() }),
});
await streams.start();
await backlogProcessed.promise;
await streams.close();
pauseAt("closed");
