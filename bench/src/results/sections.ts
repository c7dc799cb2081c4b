/** The contents of the results page: which measurements it shows, and what they mean. */
import {
  BATCH_CONCURRENCY,
  BATCH_RATE_LIMIT,
  BATCH_SIZE,
  BATCH_WAIT_MS,
  INSERT_MS,
  MANY_PARTITIONS,
} from "../load/batches/batch-load.ts";
import { CONCURRENCY, HANDLER_MS, IMPORT, RATE_LIMIT } from "../load/parallel/parallel-load.ts";
import { LIVE_RATE, RATE_PERIOD, STALL } from "../load/parallel/scenarios.ts";
import {
  CALLER_COUNT,
  codecs,
  measurementName,
  metrics,
  PARTITION_COUNT,
  recordCounts,
  type Task,
} from "../load/service/service-load.ts";
import { failover } from "./failover-section.ts";
import type { Column, Row, Section } from "./section.ts";
import { streamsCorrectness } from "./streams-correctness-section.ts";
import { streamsCosts } from "./streams-costs-section.ts";
import { streamsThroughput } from "./streams-section.ts";

const higherIsBetter = (label: string, measurement: string): Row => ({
  label,
  measurement,
  better: "higher",
});
const lowerIsBetter = (label: string, measurement: string): Row => ({
  label,
  measurement,
  better: "lower",
});
const column = (heading: string, contestant = heading): Column => ({ heading, contestant });
const variant = (heading: string, contestant: string): Column => ({
  heading,
  contestant,
  isVariant: true,
});

const SERVICE_RUN = "service";
const LOADS = "--only commits,produce,small,durable,fetch,latency,client --rounds 7";
const FIRST_RECORD = "ms from process start to first record";
const KAFKA_SYNCING = "Kafka with `flush.messages=1`";

export const parallel: Section = {
  title: "Parallel processing",
  run: "parallel --rounds 1",
  description: [
    `Each consumer keeps the records of a key in order, with ${CONCURRENCY} concurrent handlers that wait ${HANDLER_MS} ms. ` +
      `The limit is therefore ${RATE_LIMIT.toLocaleString("en")} records/s. Records have 1 KiB and 100,000 possible keys. ` +
      "A run fails if the records of a key overlap, or are reordered, repeated or skipped.\n",
    '- **Naru** is a listener with `ordering: "key"` and its defaults.',
    "- **KafkaJS** runs [`eachBatch`, grouped by key](src/load/parallel/run.ts), on all partitions concurrently. " +
      "Tuned, it fetches 16 MiB at a time.",
    "- **Parallel Consumer** is Confluent's Java library, with key order and a heap of 256 MB. " +
      "Tuned, it buffers 16 MiB of values and commits every second. " +
      "Naru's 16 MiB also cover its fetches and the overhead of each record, so they hold fewer records.\n",
    `The rates are those of a backlog on 3 partitions, from second ${RATE_PERIOD.fromMs / 1_000} to ${RATE_PERIOD.toMs / 1_000}. ` +
      "The most frequent Zipf key has 6% of the records, so an endless backlog would slow every consumer to that key's pace.\n",
    "The hot key has 20% of one partition's records. In the failing rows, 2% of one partition's records always fail. " +
      `Both loads run until the rate has been below ${STALL.rate} records/s for ${STALL.durationMs / 1_000} s. ` +
      "Naru isolates the hot key, so that run ends only when the other keys have no records left. " +
      "With failing records, Naru reaches [its metadata bound](../docs/concepts/offset-commits.md#slow-records-and-backpressure).\n",
    "The bytes fetched are all that the broker wrote during a run, so they include the records that still wait in a buffer. " +
      "They exclude what an isolated key would fetch after the run.\n",
    `The import is ${IMPORT.count.toLocaleString("en")} records of one key, ` +
      `sent at once amid ${LIVE_RATE} live records/s on one partition. ` +
      "The run ends 11 s later, and a live record that has not started counts with its wait until then. " +
      "A wait near 11 s therefore means a stall.\n",
    `Live traffic is ${LIVE_RATE} records/s, with Pareto-distributed handler times from 20 ms to 3 s. ` +
      "The wait lasts from the send to the handler call. The kill comes after 5 to 10 s of a uniform backlog. " +
      "In a single round, its row depends mostly on the time since the last commit.",
  ].join("\n"),
  columns: [
    column("Naru's listener", "naru"),
    column("KafkaJS `eachBatch`", "kafkajs"),
    column("KafkaJS `eachBatch`, tuned", "kafkajs, tuned"),
    column("Parallel Consumer", "parallel consumer"),
    column("Parallel Consumer, tuned", "parallel consumer, tuned"),
  ],
  rows: [
    higherIsBetter("Uniform keys, records/s", "uniform: records/s"),
    higherIsBetter("Zipf keys, records/s", "zipf: records/s"),
    higherIsBetter("Runs of 1,000 records per key, records/s", "runs: records/s"),
    lowerIsBetter(
      "The same runs, bytes fetched per byte processed",
      "runs: bytes fetched per byte processed",
    ),
    higherIsBetter("A hot key, records until a stall", "hot: records until a stall"),
    higherIsBetter("A hot key, seconds until a stall", "hot: seconds until a stall"),
    lowerIsBetter("A hot key, peak MB", "hot: peak MB"),
    lowerIsBetter(
      "A hot key, bytes fetched per byte processed",
      "hot: bytes fetched per byte processed",
    ),
    lowerIsBetter("A bulk import, p99 wait of other keys in ms", "import: p99 wait, ms"),
    lowerIsBetter("A bulk import, peak MB", "import: peak MB"),
    higherIsBetter("Failing records, records until a stall", "failing: records until a stall"),
    higherIsBetter("Failing records, seconds until a stall", "failing: seconds until a stall"),
    lowerIsBetter("Live traffic, p99 wait in ms", "live: p99 wait, ms"),
    lowerIsBetter("Records repeated after `kill -9`", "kill: repeated records"),
  ],
};

const batches: Section = {
  title: "Key-ordered batches",
  run: "batches",
  description:
    `Each consumer reads a backlog of one partition, and calls an insert that takes ${INSERT_MS} ms for up to ${BATCH_SIZE} records. ` +
    `With ${BATCH_CONCURRENCY} concurrent inserts, the limit is ${BATCH_RATE_LIMIT.toLocaleString("en")} records/s. ` +
    "Records have 200 bytes. A run fails if the records of a key are reordered, repeated or skipped. " +
    "KafkaJS [divides each fetch among the inserts by the hash of the key](src/load/batches/run.ts).",
  columns: [
    column("Naru, key order", "naru"),
    variant("Naru, `maxRecords` and `maxWaitMs`", "naru, filling"),
    variant("Naru, partition order", "naru, partition order"),
    column("KafkaJS `eachBatch`", "kafkajs"),
  ],
  rows: [
    higherIsBetter("100,000 uniform keys, records/s", "uniform: records/s"),
    higherIsBetter("Zipf keys, records/s", "zipf: records/s"),
    higherIsBetter("50 keys, records/s", "few: records/s"),
    higherIsBetter("Runs of 1,000 records per key, records/s", "runs: records/s"),
  ],
};

const topicBatches: Section = {
  title: `Batches from ${MANY_PARTITIONS} partitions`,
  run: "topic-batches",
  description:
    `The loads, the insert and the limit are those of the key-ordered batches, but the backlog has ${MANY_PARTITIONS} partitions. ` +
    `The first column uses key order and \`batch: { maxRecords: ${BATCH_SIZE}, maxWaitMs: ${BATCH_WAIT_MS} }\`. ` +
    `KafkaJS divides each partition's records by key, or consumes ${BATCH_CONCURRENCY} partitions concurrently.`,
  columns: [
    column("Naru", "naru, filling"),
    variant("Naru, `batch: true`, partition order", "naru, partition order"),
    column("KafkaJS `eachBatch`, by key", "kafkajs"),
    column("KafkaJS `eachBatch`, by partition", "kafkajs, by partition"),
  ],
  rows: batches.rows,
};

export const startup: Section = {
  title: "Startup and idle cost",
  run: "--only start",
  description:
    "A start lasts from launching the process until a record is acknowledged. Kafka's first start includes `kafka-storage format`.",
  columns: [column("Naru"), column("Apache Kafka", "Kafka")],
  rows: [
    lowerIsBetter("First start, ms", `${FIRST_RECORD}: new directory`),
    lowerIsBetter("Restart, ms", `${FIRST_RECORD}: existing directory`),
    lowerIsBetter("Restart after `kill -9`, ms", `${FIRST_RECORD}: after kill -9`),
    lowerIsBetter("Restart with 1,000 partitions, ms", `${FIRST_RECORD}: 1,000 partitions`),
    lowerIsBetter("Idle memory, MB", "idle: MB"),
    lowerIsBetter("Idle CPU, % of a core", "idle: % of a core"),
  ],
};

export const consumerTest: Section = {
  title: "A consumer test",
  run: "consumer-test --rounds 5",
  description:
    "The testing guide's first test with a KafkaJS consumer, including setup and teardown. " +
    "Loading the modules is not timed, and an earlier process has filled Naru's code cache. " +
    "Naru starts a new test broker for each test. Kafka is already running, with no initial rebalance delay. " +
    "Before it disconnects, KafkaJS waits for a fetch of up to `maxWaitTimeInMs`, five seconds by default. " +
    "The test broker shortens that wait.",
  columns: [
    column("Naru", "startTestBroker, a new broker for each test"),
    column("Apache Kafka", "Apache Kafka, already running"),
    column("Kafka with `maxWaitTimeInMs: 20`", "The same, with maxWaitTimeInMs: 20"),
  ],
  rows: [
    lowerIsBetter("First test in a process, ms", "first test, ms"),
    lowerIsBetter("Each later test, ms", "later tests, ms"),
  ],
};

export const broker: Section = {
  title: "One broker",
  run: LOADS,
  description:
    "The load generator replays prepared requests, so it is not the bottleneck. Batches are 16 KiB. " +
    "With `acks=all`, Naru syncs to disk before it responds. Kafka does so only with `flush.messages=1`. " +
    "Latency is from the produce request to the fetch response. Unlike Kafka, Naru cannot use more than about one core.",
  columns: [
    column("Naru"),
    column("Apache Kafka", "Kafka"),
    column(KAFKA_SYNCING, "Kafka, flush.messages=1"),
  ],
  rows: [
    higherIsBetter(
      "Produce 100 B records, `acks=1`, MB/s",
      "produce, raw, batches of 16 KiB with records of 100 B: MB/s",
    ),
    higherIsBetter(
      "Produce 100 B records, `acks=1`, MB per CPU-second",
      "produce, raw, batches of 16 KiB with records of 100 B: MB/CPU-s",
    ),
    higherIsBetter(
      "Produce unbatched, `acks=1`, requests per CPU-second",
      "one record per request, raw, 5 in flight: requests/CPU-s",
    ),
    higherIsBetter(
      "Produce 1 KB records to 6 partitions, `acks=all`, MB/s",
      "acks=all, raw, 1 KB, 6 partitions: MB/s",
    ),
    higherIsBetter(
      "Offset commits per second, 20 groups",
      "offset commits, raw, 20 groups: commits/s",
    ),
    higherIsBetter("Fetch recent records, MB per CPU-second", "fetch, just written: MB/CPU-s"),
    higherIsBetter(
      "Fetch from the page cache, MB per CPU-second",
      "fetch from the page cache, 1 KB: MB/CPU-s",
    ),
    lowerIsBetter(
      "Mean latency at 200 records/s, `acks=1`, ms",
      "end to end, 200 records/s, acks=1: average ms",
    ),
    lowerIsBetter(
      "Mean latency at 200 records/s, `acks=all`, ms",
      "end to end, 200 records/s, acks=all: average ms",
    ),
    lowerIsBetter(
      "p99 latency at 10,000 records/s, `acks=all`, ms",
      "end to end, 10,000 records/s, acks=all: p99 ms",
    ),
    lowerIsBetter("Highest memory after a load, MB", "highest memory after a load, MB"),
  ],
};

export const keyed: Section = {
  title: "Keyed records",
  run: "keyed",
  description:
    "200 callers each await one 1 KB record with a random key at a time, using Naru's producer with `acks=all` on one broker. " +
    "The producer and the broker share the cores. Naru without sync sets `naru.acks.all.flush=page-cache`.",
  columns: [
    column("Naru"),
    variant("Naru without sync", "Naru, page cache"),
    column("Apache Kafka"),
    column(KAFKA_SYNCING, "Apache Kafka, flush.messages=1"),
  ],
  rows: [1, 6, 50, 200, 1_000].map((count) =>
    higherIsBetter(
      `${count.toLocaleString("en")} partition${count === 1 ? "" : "s"}, records/s`,
      `${count} partitions: records/s`,
    ),
  ),
};

const idlePartitions: Section = {
  title: "Idle partitions",
  run: "idle-partitions",
  description:
    "A producer sends one record at a time to one partition with `acks=all`, and a consumer fetches every partition of the topic. " +
    "The figure is the median time until a record is both acknowledged and consumed. " +
    "Naru syncs each record, and Kafka does not. Java's producer has `linger.ms=0`.",
  columns: [column("Naru"), column("Apache Kafka")],
  rows: ["Naru", "Java"].flatMap((client) =>
    [3, 200, 2_000].map((count) =>
      lowerIsBetter(
        `${client}'s client, ${count.toLocaleString("en")} partitions, µs`,
        `${client} client, ${count} partitions`,
      ),
    ),
  ),
};

function serviceRows(task: Task): Row[] {
  return codecs.flatMap((codec) =>
    metrics.map((metric) => ({
      label: `${codec}, ${metric}`,
      measurement: measurementName(task, codec, metric),
      better: metric === "records/s" ? "higher" : "lower",
    })),
  );
}

const servicePeers = [
  column("KafkaJS", "kafkajs"),
  column("KafkaJS, batched", "kafkajs-batched"),
  column("kafka-ts"),
  column("Confluent", "confluent"),
  column("Confluent's callback API", "confluent-callbacks"),
];

export const serviceSending: Section = {
  title: "An ordinary service: sending",
  run: SERVICE_RUN,
  description:
    `${CALLER_COUNT} callers each await one record at a time with \`acks=all\`, ` +
    `for ${recordCounts.send.toLocaleString("en")} records. ` +
    "A record is a keyed JSON event of about 700 B with three headers. " +
    `The topic has ${PARTITION_COUNT} partitions, on a Naru broker that does not sync. ` +
    "A stall is a period in which the event loop runs no timer. KafkaJS and kafka-ts have no built-in lz4 or zstd. " +
    "For kafka-ts and batched KafkaJS, a few lines collect the sends of one event-loop iteration into one call. " +
    "Clients use their defaults, so Naru's producer is idempotent and the peers are not. " +
    "Confluent's client waits 5 ms for each batch (`linger.ms`), which limits its rate with a fixed number of callers.",
  columns: [
    column("Naru's producer", "naru"),
    variant("@naru/kafkajs", "drop-in"),
    ...servicePeers,
  ],
  rows: serviceRows("send"),
};

export const serviceConsuming: Section = {
  title: "An ordinary service: consuming",
  run: SERVICE_RUN,
  description:
    `Each client joins a new group and consumes a backlog ` +
    `of ${recordCounts.consume.toLocaleString("en")} of those events, one at a time. ` +
    "The handler parses the JSON and decodes one header. The figures include the handler and joining the group. " +
    "Confluent's client has `fetch.queue.backoff.ms=10`, because by default a full queue stops its fetches for a second. " +
    "Batched KafkaJS, kafka-ts and Confluent's callback API deliver batches, over which the handler loops. " +
    "The last column compares Naru's consumer with the peers.",
  columns: [
    column("Naru's consumer", "naru"),
    variant("Naru's listener", "listener"),
    variant("@naru/kafkajs", "drop-in"),
    ...servicePeers,
    variant("Handler alone", "handler"),
  ],
  rows: serviceRows("consume"),
};

const listener: Section = {
  title: "A listener's overhead",
  run: "listener --only calls --rounds 5",
  description:
    "An empty asynchronous handler receives a million records of 100 B from 6 partitions. KafkaJS uses `eachMessage`. " +
    "A listener with more concurrency or a caught-up partition [costs more](PROFILING.md#the-listener).",
  columns: [column("Naru's listener", "naru"), column("KafkaJS", "kafkajs")],
  rows: [
    higherIsBetter("Records per CPU-second", "records/CPU-s"),
    lowerIsBetter("Peak MB", "peak MB"),
  ],
};

const peerClients = [
  column("KafkaJS", "kafkajs"),
  column("kafka-ts"),
  column("@platformatic/kafka", "platformatic"),
];

export const clients: Section = {
  title: "Clients",
  run: LOADS,
  description:
    "Each client runs in a new process against Apache Kafka, with `acks=all`, keyed 100 B values and 6 partitions. " +
    "The records have no headers, and are not parsed. " +
    "Single sends have 1,000 calls in flight, and KafkaJS and @platformatic/kafka send fewer records in that row because they are slow. " +
    "Java is Kafka's perf tools in a warm JVM. Its producer uses no keys and does not await its sends.",
  columns: [column("Naru"), ...peerClients, column("Java")],
  rows: [
    higherIsBetter("1 record per send, records/s", "client, produce, 1 record per send: records/s"),
    higherIsBetter(
      "100 records per send, records/s",
      "client, produce, 100 records per send: records/s",
    ),
    higherIsBetter("Consume, records/s", "client, consume: records/s"),
    lowerIsBetter(
      "100 records per send, peak MB",
      "client, produce, 100 records per send: peak MB",
    ),
    lowerIsBetter("Consume, peak MB", "client, consume: peak MB"),
    lowerIsBetter("One awaited send, median ms", "client, each send awaited: p50 ms"),
    lowerIsBetter("Send to consumer, median ms", "client, end to end at 200 records/s: p50 ms"),
  ],
};

const network: Section = {
  title: "Clients over a network",
  run: "network",
  description:
    "A proxy adds 20 ms of round-trip time between each client and a Naru broker. Clients use their defaults. " +
    "They await 500 records of 1 KB at a time on one partition, and then consume 10,000 in a new group.",
  columns: [column("Naru", "naru"), ...peerClients, column("Java", "java")],
  rows: [
    higherIsBetter("Produce, records/s", "20 ms: produce, records/s"),
    lowerIsBetter("Time to the first consumed record, ms", "20 ms: first record, ms"),
    lowerIsBetter("Time to the last consumed record, ms", "20 ms: all 10,000 records, ms"),
  ],
};

const dropIn: Section = {
  title: "The KafkaJS drop-in",
  run: "kafkajs --rounds 5",
  description:
    "The same program runs with both packages against a Naru broker that does not sync, with 100 B values and 6 partitions. " +
    "The records have no headers, and are not parsed.",
  columns: [column("@naru/kafkajs"), column("KafkaJS", "kafkajs")],
  rows: [
    higherIsBetter("Each send awaited, records/s", "each send awaited: records/s"),
    lowerIsBetter("Each send awaited, peak MB", "each send awaited: peak MB"),
    higherIsBetter("100 concurrent sends, records/s", "100 concurrent sends: records/s"),
    lowerIsBetter("100 concurrent sends, peak MB", "100 concurrent sends: peak MB"),
    higherIsBetter("`eachMessage`, records/s", "eachMessage: records/s"),
    lowerIsBetter("`eachMessage`, peak MB", "eachMessage: peak MB"),
  ],
};

export const sections: readonly Section[] = [
  parallel,
  batches,
  topicBatches,
  startup,
  consumerTest,
  broker,
  keyed,
  idlePartitions,
  serviceSending,
  serviceConsuming,
  listener,
  clients,
  network,
  failover,
  dropIn,
  streamsCorrectness,
  streamsCosts,
  streamsThroughput,
];
