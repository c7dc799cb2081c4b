import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import * as zlib from "node:zlib";
import { startBroker } from "naru/broker";
import { Kafka, serdes, topic } from "naru/client";
import { KafkaStreams, StreamsBuilder } from "naru/streams";
import { startTestBroker } from "naru/testing";
import { isDeno, until } from "./child.mjs";

const codecs = ["none", "gzip", "snappy", "lz4", ...("zstdCompress" in zlib ? ["zstd"] : [])];

async function connect({ directory, timeoutMs, use }, options) {
  const dataDir = path.join(directory, "data");
  const broker = use(await startTestBroker({ dataDir, timeoutMs, ...options }));
  return { dataDir, broker, kafka: use(new Kafka({ bootstrapServers: broker.bootstrapServers })) };
}

/** Starts a TLS broker. Returns a function that sends a request with the certificate in a file. */
async function tlsBroker({ use }, clientAuth) {
  const config = {
    listeners: "SSL://localhost:0,PLAINTEXT://localhost:0",
    "ssl.client.auth": clientAuth,
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": path.resolve("smoke/server.pem"),
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": path.resolve("smoke/ca.crt"),
  };
  const { endpoints } = use(await startBroker({ config }));

  return (file, options) => {
    const [ca, pem] = ["ca.crt", file].map((name) => fs.readFileSync(`smoke/${name}`, "utf8"));
    const bootstrapServers = `localhost:${endpoints[0].port}`;
    const kafka = use(new Kafka({ bootstrapServers, ssl: { ca, key: pem, cert: pem } }));
    return kafka.admin().listTopics(options);
  };
}

export const libraryChecks = {
  async "a consumer group and a listener read what a worker thread recompressed"({ run }) {
    const program = run("installed-package/round-trip.mjs");
    assert.match(await program.exits(), /round trip complete/);
    assert.doesNotMatch(program.output, /NARU_NO_WORKER_THREADS/);
  },

  async "Avro, Protobuf and JSON Schema work with the registry"({ run }) {
    assert.match(await run("installed-package/schemas.mjs").exits(), /round trip complete/);
  },

  async "every codec preserves small and large records"(context) {
    const { broker, kafka } = await connect(context, { topics: codecs });
    const values = [1, 400_000, 1_000].map((size) => randomBytes(size).toString("hex"));

    for (const codec of codecs) {
      const producer = kafka.producer({ compressionType: codec });
      await producer.send(values.map((value) => ({ topic: codec, value })));
      const read = (await broker.records(codec)).map(({ value }) => value);
      assert.ok(read.join() === values.join(), `${codec} changed the records`);
    }
  },

  async "a TLS listener rejects an untrusted client if it requires certificates"(context) {
    const open = await tlsBroker(context, "none");
    assert.deepEqual(await open("untrusted.pem"), []);
    if (isDeno) return assert.rejects(tlsBroker(context, "required"), /cannot verify client cert/);

    const strict = await tlsBroker(context, "required");
    assert.deepEqual(await strict("server.pem"), []);
    await assert.rejects(strict("untrusted.pem", { timeoutMs: 1_000 }));
  },

  async "compaction replaces segments, and deleting the topic removes its directory"(context) {
    const { broker, kafka, dataDir } = await connect(context, {
      topics: [{ name: "prices", configs: { "cleanup.policy": "compact", "segment.ms": "1" } }],
      config: { "log.cleaner.backoff.ms": 50, "log.segment.delete.delay.ms": 0 },
    });

    await until(async () => {
      await broker.send({ topic: "prices", key: "tea", value: "3" });
      return (await broker.records("prices"))[0].offset > 0;
    });

    await kafka.admin().deleteTopic("prices");
    await until(() => fs.readdirSync(dataDir).every((name) => !name.startsWith("prices-")));
  },

  async "an exactly-once count survives a restart of the streams application"(context) {
    const { broker, kafka } = await connect(context, { topics: ["clicks"] });
    const clicks = topic("clicks", { key: serdes.string, value: serdes.string });
    const options = {
      applicationId: "counter",
      processingGuarantee: "exactly_once_v2",
      stateDir: path.join(context.directory, "state"),
    };

    for (const count of [1, 2]) {
      const builder = new StreamsBuilder();
      const totals = builder.stream(clicks).groupByKey().count({ store: "totals" });
      const streams = context.use(new KafkaStreams(kafka, builder, options));
      await streams.start();
      await broker.send({ topic: clicks, key: "home", value: "click" });
      await until(async () => (await streams.store(totals).get("home")) === count);
      await streams.close();
    }
  },
};
