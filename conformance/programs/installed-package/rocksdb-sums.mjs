// An exactly-once sum on RocksDB: rocksdb-sums.mjs BOOTSTRAP-SERVERS. It prints each warning and
// each 5,000th record. Its rows are large and its memory is small, so that kills interrupt flushes.
import { Kafka, serdes, topic } from "naru/client";
import { KafkaStreams, StreamsBuilder } from "naru/streams";
import { rocksDbStorage } from "naru/streams/rocksdb";

const text = { key: serdes.string, value: serdes.string };
const builder = new StreamsBuilder();
let recordCount = 0;

builder
  .stream(topic("amounts", text))
  .peek(() => {
    recordCount += 1;
    if (recordCount % 5_000 === 0) console.log(recordCount);
  })
  .groupByKey()
  .aggregate(
    () => ({ sum: 0, padding: "x".repeat(1_000) }),
    (_key, amount, row) => ({ ...row, sum: row.sum + Number(amount) }),
    { store: "sums" },
  )
  .toStream()
  .mapValues(({ sum }) => String(sum))
  .to(topic("sums", text));

const kafka = new Kafka({ bootstrapServers: process.argv[2] });
await new KafkaStreams(kafka, builder, {
  applicationId: "sums",
  stateDir: "state",
  processingGuarantee: "exactly_once_v2",
  storage: rocksDbStorage({ memoryMaxBytes: 8 * 1024 * 1024 }),
}).start();
