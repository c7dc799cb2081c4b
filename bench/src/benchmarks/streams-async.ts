import * as timers from "node:timers/promises";
import { Kafka, serdes, topic } from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { KafkaStreams, StreamsBuilder, type StreamsOptions } from "@naru/streams";
import type { Benchmark } from "../benchmark.ts";
import { naruInPageCache, present, startAll } from "../brokers/contestants.ts";
import { Spreads } from "../measure/spread.ts";

const LOOKUP_MS = 10;
const CONCURRENCY = 100;
const WARM_UP_MS = 2_000;
const MEASURED_MS = 4_000;
/** Twice as many as the highest possible rate can consume. */
const RECORD_COUNT = (2 * CONCURRENCY * (WARM_UP_MS + MEASURED_MS)) / LOOKUP_MS;
const guarantees = ["at_least_once", "exactly_once_v2"] as const;
const text = { key: serdes.string, value: serdes.string };
const [orders, enriched] = [topic("orders", text), topic("enriched", text)];

/** Measures how the rate of `mapValuesAsync` grows with its concurrency. */
export const streamsAsyncBenchmark: Benchmark = {
  name: "streams-async",
  about: `mapValuesAsync with a ${LOOKUP_MS} ms lookup: concurrency ${CONCURRENCY} compared with 1`,
  async run(report, { rounds }) {
    const { broker } = (await startAll(await present(report, [naruInPageCache])))[0]!;
    await using _stop = { [Symbol.asyncDispose]: () => broker.stop() };
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    await kafka
      .admin()
      .createTopics([orders, enriched].map(({ name }) => ({ name, numPartitions: 1 })));
    await kafka.producer().sendAll(
      Array.from({ length: RECORD_COUNT }, (_, id) => ({
        topic: orders.name,
        key: `${id}`,
        value: "order",
      })),
    );

    const spreads = new Spreads();
    const columns = ["records/s at 1", `records/s at ${CONCURRENCY}`, "ratio"];
    for (let round = 0; round < rounds; round += 1) {
      for (const processingGuarantee of guarantees) {
        const options = { applicationId: `${processingGuarantee}-${round}`, processingGuarantee };
        const one = await rateOf(kafka, 1, options);
        const many = await rateOf(kafka, CONCURRENCY, options);
        for (const [at, figure] of [one, many, many / one].entries())
          spreads.of(processingGuarantee, columns[at]!).add(figure);
      }
    }

    report.line(`\nOne partition with a backlog. The lookup is a timer of ${LOOKUP_MS} ms.`);
    report.table([
      ["", ...columns],
      ...guarantees.map((each) => [
        each,
        ...columns.map((column) => spreads.of(each, column).toString()),
      ]),
    ]);
  },
};

/** Returns the results per second, after a warm-up. */
async function rateOf(kafka: Kafka, concurrency: number, options: StreamsOptions): Promise<number> {
  let count = 0;
  const builder = new StreamsBuilder();
  builder
    .stream(orders)
    .mapValuesAsync((order) => timers.setTimeout(LOOKUP_MS, order), { concurrency })
    .peek(() => (count += 1))
    .to(enriched);

  await using streams = new KafkaStreams(kafka, builder, {
    ...options,
    stateDir: newDirectory("bench-streams"),
  });
  await streams.start();
  await timers.setTimeout(WARM_UP_MS);

  const [beganMs, countBefore] = [performance.now(), count];
  await timers.setTimeout(MEASURED_MS);
  return (1_000 * (count - countBefore)) / (performance.now() - beganMs);
}
