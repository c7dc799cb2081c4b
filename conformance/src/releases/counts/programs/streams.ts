import type { KafkaStreams, KStream, StreamsBuilder } from "@naru/streams";
import { DEFAULT_BATCHES, type Program } from "../program.ts";
import { INPUT, OUTPUT, RECORDS_PER_KEY } from "../records.ts";
import type { Testbed } from "../testbed.ts";

const OPTIONS = { applicationId: "statistics" };

/** Stream processing applications. */
export const streams: readonly Program[] = [
  {
    name: "streams-copy-40ms",
    partitionCount: 24,
    recordCount: 6_000,
    backlog: DEFAULT_BATCHES,
    hasOutput: true,
    link: { roundTripMs: 40 },
    allowances: {
      elapsedMs: {
        max: 1_400,
        reason: "Exactly-once waits for the round trips of each transaction.",
      },
    },
    async run(testbed) {
      const { serdes, topic } = testbed.naru.client;
      const builder = new testbed.naru.streams.StreamsBuilder();
      source(testbed, builder).to(topic(OUTPUT, { key: serdes.string, value: serdes.string }));

      const app = await start(testbed, builder);
      await testbed.untilHandled();
      await app.close();
    },
  },
  {
    name: "streams-count-restart",
    partitionCount: 3,
    recordCount: 400,
    allowances: {
      requests: { max: 1_350, reason: "Exactly-once commits a transaction every 100 ms." },
    },
    async run(testbed) {
      const builder = new testbed.naru.streams.StreamsBuilder();
      const counts = source(testbed, builder).groupByKey().count({ store: "counts" });
      const sending = testbed.sendSteadily(testbed.unmetered, INPUT, 50);

      const first = await start(testbed, builder);
      await testbed.untilHandled(0.5);
      await first.close();

      const second = await start(testbed, builder);
      await Promise.all([sending, testbed.untilHandled()]);

      for (const { key } of testbed.records(INPUT)) {
        const count = await second.store(counts).get(key);
        if (count !== RECORDS_PER_KEY) throw new Error(`key ${key} has the count ${count}`);
      }
    },
  },
];

function source(testbed: Testbed, builder: StreamsBuilder): KStream<string | null, string | null> {
  const { serdes, topic } = testbed.naru.client;
  return builder
    .stream(topic(INPUT, { key: serdes.string, value: serdes.string }))
    .peek((_, value) => void testbed.handle([value]));
}

async function start(testbed: Testbed, builder: StreamsBuilder): Promise<KafkaStreams> {
  const app = new testbed.naru.streams.KafkaStreams(testbed.kafka(), builder, OPTIONS);
  await app.start();
  return app;
}
