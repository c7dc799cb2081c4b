// Uses libraries that depend on KafkaJS as their READMEs describe. Each runs in its own process,
// because tracers must be loaded first. The process must exit without being killed.
//
//   node company.cjs NAME BOOTSTRAP [NODE_MODULES_OF_THE_TRACERS]
const assert = require("node:assert/strict");
const events = require("node:events");
const http = require("node:http");
const { createRequire } = require("node:module");

const [name, bootstrap, tracers = __filename] = process.argv.slice(2);
const requireTracer = createRequire(tracers);

function newKafka(config) {
  const { Kafka, logLevel } = require("kafkajs");
  return new Kafka({
    brokers: [bootstrap],
    connectionTimeout: 30_000,
    logLevel: logLevel.ERROR,
    ...config,
  });
}

/** Sends and consumes one record. Resolves to the result of calling `read` in the handler. */
async function roundTrip({
  value = "hello",
  compression,
  prepare,
  read = (message) => String(message.value),
} = {}) {
  const kafka = newKafka();
  const topic = `${name}-${compression ?? 0}`;
  const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: topic })];
  prepare?.(producer, consumer);
  await Promise.all([producer.connect(), consumer.connect()]);
  await producer.send({ topic, compression, messages: [{ value }] });
  await consumer.subscribe({ topic, fromBeginning: true });
  const result = await new Promise(
    (resolve) => void consumer.run({ eachMessage: async ({ message }) => resolve(read(message)) }),
  );
  await Promise.all([producer.disconnect(), consumer.disconnect()]);
  return result;
}

/** Starts a loopback HTTP server with a fixed response, and resolves to its URL. */
async function serve(response, onBody = () => {}) {
  const server = http.createServer((request, reply) => {
    void request.toArray().then((chunks) => {
      onBody(Buffer.concat(chunks));
      reply
        .writeHead(200, { "content-type": "application/json", connection: "close" })
        .end(JSON.stringify(response));
    });
  });
  await events.once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

const programs = {
  async alone() {
    const kafkajs = require("kafkajs");
    const imported = await import("kafkajs");
    for (const each of Object.keys(require("real-kafkajs")))
      assert.ok(imported[each] && imported[each] === kafkajs[each], each);
    assert.equal(kafkajs.__esModule, undefined);
    assert.equal(require("kafkajs/src/index.js"), imported.default.Kafka);
    const { GZIP, Snappy, LZ4, ZSTD } = kafkajs.CompressionTypes;
    const value = "hello ".repeat(99);
    assert.deepEqual(
      await Promise.all(
        [GZIP, Snappy, LZ4, ZSTD].map((compression) => roundTrip({ value, compression })),
      ),
      [value, value, value, value],
    );
  },

  async opentelemetry() {
    const { context, propagation, trace } = requireTracer("@opentelemetry/api");
    const { AsyncLocalStorageContextManager } = requireTracer("@opentelemetry/context-async-hooks");
    const { W3CTraceContextPropagator } = requireTracer("@opentelemetry/core");
    const { KafkaJsInstrumentation } = requireTracer("@opentelemetry/instrumentation-kafkajs");
    const { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } = requireTracer(
      "@opentelemetry/sdk-trace",
    );
    const exporter = new InMemorySpanExporter();
    context.setGlobalContextManager(new AsyncLocalStorageContextManager());
    propagation.setGlobalPropagator(new W3CTraceContextPropagator());
    trace.setGlobalTracerProvider(
      new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }),
    );
    new KafkaJsInstrumentation().enable();
    const traceId = await roundTrip({ read: () => trace.getActiveSpan()?.spanContext().traceId });
    assert.deepEqual(
      exporter.getFinishedSpans().map((span) => [span.name, span.spanContext().traceId]),
      [
        [`send ${name}-0`, traceId],
        [`process ${name}-0`, traceId],
      ],
    );
  },

  async "dd-trace"() {
    let reported = "";
    const url = await serve({}, (body) => (reported += body));
    Object.assign(process.env, {
      DD_INSTRUMENTATION_TELEMETRY_ENABLED: "false",
      DD_REMOTE_CONFIGURATION_ENABLED: "false",
      DD_CRASHTRACKING_ENABLED: "false",
    });
    const tracer = requireTracer("dd-trace")
      .init({ url, flushInterval: 0, plugins: false })
      .use("kafkajs");
    const [sent, handled] = await roundTrip({
      read: ({ headers }) => [
        String(headers["x-datadog-trace-id"]),
        tracer.scope().active()?.context().toTraceId(),
      ],
    });
    assert.equal(handled, sent);
    await events.once(process, "beforeExit");
    assert.deepEqual(reported.match(/kafka\.(produce|consume)/g), [
      "kafka.produce",
      "kafka.consume",
    ]);
  },

  async "kafkajs-snappy"() {
    const { CompressionCodecs, CompressionTypes } = require("kafkajs");
    let useCount = 0;
    CompressionCodecs[CompressionTypes.Snappy] = () =>
      (useCount += 1) && require("kafkajs-snappy")();
    assert.deepEqual(
      [await roundTrip({ compression: CompressionTypes.Snappy }), useCount],
      ["hello", 2],
    );
  },

  async "confluent-schema-registry"() {
    const { SchemaRegistry } = require("@kafkajs/confluent-schema-registry");
    const schema = {
      type: "record",
      name: "Order",
      namespace: "shop",
      fields: [{ name: "item", type: "string" }],
    };
    const registry = new SchemaRegistry({ host: await serve({ schema: JSON.stringify(schema) }) });
    const order = await roundTrip({
      value: await registry.encode(7, { item: "pen" }),
      read: ({ value }) => registry.decode(value),
    });
    assert.equal(order.item, "pen");
  },

  async "prometheus-exporter"() {
    const exporter = require("@christiangalsterer/kafkajs-prometheus-exporter");
    const { register } = require("prom-client");
    await roundTrip({
      prepare(producer, consumer) {
        exporter.monitorKafkaJSProducer(producer, register);
        exporter.monitorKafkaJSConsumer(consumer, register);
      },
    });
    const metrics = await register.metrics();
    for (const metric of [
      "producer_request_size_total",
      "consumer_request_total",
      "consumer_fetch_total",
      "consumer_batch_size_total",
      "consumer_connection_close_total",
    ]) {
      assert.match(metrics, new RegExp(`^kafka_${metric}\\S* [1-9]`, "m"));
    }
    assert.doesNotMatch(metrics, /NaN|undefined/);
  },

  async "msk-iam"() {
    const { createMechanism } = require("@jm18457/kafkajs-msk-iam-authentication-mechanism");
    const adminOf = (accessKeyId) =>
      newKafka({
        sasl: createMechanism({
          region: "eu-west-1",
          credentials: { accessKeyId, secretAccessKey: "example" },
        }),
      }).admin();
    const admin = adminOf("KNOWN");
    await admin.connect();
    await admin.disconnect();
    await assert.rejects(adminOf("STRANGER").connect(), /Access denied/);
  },
};

void programs[name]().then(() => console.log("done"));
