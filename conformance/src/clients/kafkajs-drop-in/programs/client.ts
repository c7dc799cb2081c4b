import * as net from "node:net";
import type { LogEntry, RequestEvent } from "@naru/kafkajs";
import { quickRetry, fieldTypes, type Programs } from "../program-context.ts";
import { resultOrError } from "../../../../../packages/kafkajs/test/observations.ts";

const warnings = new Set<string>();
process.on("warning", ({ name }) => warnings.add(name));

export const client: Programs = {
  async "exports and error classes"({ kafkajs, kafka, producer, admin }) {
    const entries = Object.entries(kafkajs);
    const consumer = kafka.consumer({ groupId: "g" });
    const reason = { message: "why", type: "T", code: 7, retriable: false, partitions: [] };
    const classes = entries.filter(([name]) =>
      /^KafkaJS(?!Aggregate|Fetcher)/.test(name),
    ) as unknown as [string, new (...args: unknown[]) => Error][];
    return {
      exports: fieldTypes(kafkajs),
      assigners: Object.keys(kafkajs.PartitionAssigners),
      enums: Object.fromEntries(entries.filter(([name]) => /Types$|Source|Level/.test(name))),
      clients: [producer, consumer, admin].map((each) => [fieldTypes(each), each.events]),
      errors: Object.fromEntries(
        classes.map(([name, Class]) => [
          name,
          [Class.name, Object.getPrototypeOf(Class).name, new Class(reason, { topic: "t" })],
        ]),
      ),
      unknownEvent: await resultOrError(() => consumer.on("other" as never, () => {})),
    };
  },

  async "brokers as a function, and a socket factory"(fixture) {
    const brokerLists = [["127.0.0.1:1"]];
    const sockets = new Set<string>();
    const admin = fixture
      .newKafka({
        brokers: async () => brokerLists.pop() ?? [fixture.bootstrap],
        socketFactory: ({ host, port, ssl, onConnect }) => {
          sockets.add(JSON.stringify({ host, port, ssl }));
          return net.connect({ host, port }, onConnect);
        },
      })
      .admin();
    await admin.connect();
    return { cluster: await admin.describeCluster(), sockets: [...sockets] };
  },

  async "brokers that are wrong or away"(fixture) {
    const connect = (brokers: unknown) =>
      resultOrError(() =>
        fixture
          .newKafka({ brokers: brokers as never, retry: quickRetry })
          .producer()
          .connect(),
      );
    return {
      none: await connect(undefined),
      empty: await connect([]),
      unset: await connect([undefined]),
      refused: await connect(["127.0.0.1:1"]),
    };
  },

  async "a broker that does not answer"(fixture) {
    let isSilent = false;
    const admin = fixture.lossyKafka(() => isSilent, { requestTimeout: 2_000 }).admin();
    await fixture.until(() => admin.listGroups());
    const timeouts: object[] = [];
    admin.on(admin.events.REQUEST_TIMEOUT, ({ payload }) => timeouts.push(fieldTypes(payload)));
    isSilent = true;
    const { name, message } = (await resultOrError(() => admin.listGroups())) as Error;
    return { name, message: message.replace(/version: \d+/, ""), event: timeouts[0] };
  },

  async "events of requests"(fixture) {
    const consumer = await fixture.consumer({ maxInFlightRequests: 1 });
    const requests: RequestEvent[] = [];
    const queued: object[] = [];
    const remove = consumer.on(consumer.events.REQUEST, (event) => requests.push(event));
    consumer.on(consumer.events.REQUEST_QUEUE_SIZE, ({ payload }) => queued.push(payload));
    await Promise.all([consumer.describeGroup(), consumer.describeGroup()]);
    remove();
    const [first] = requests.splice(0);
    await consumer.describeGroup();
    const { apiName, apiKey, broker, clientId } = first!.payload;
    return {
      event: fieldTypes(first),
      payload: fieldTypes(first!.payload),
      apiName,
      apiKey,
      broker,
      clientId,
      queued: queued[0],
      afterRemoval: requests,
      warnings: [...warnings],
    };
  },

  async "a log creator"(fixture) {
    const { logLevel } = fixture.kafkajs;
    const entries: LogEntry[] = [];
    const kafka = fixture.newKafka({
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => entries.push(entry),
    });
    const logger = kafka.admin().logger();
    logger.info("hidden");
    logger.warn("shown", { more: 1 });
    logger.namespace("Own", logLevel.DEBUG).debug("by its own level");
    kafka.logger().setLogLevel(logLevel.INFO);
    logger.info("shown now");
    kafka.logger().error("without a namespace");
    return {
      entries: entries.map((entry) => ({
        ...entry,
        log: { ...entry.log, timestamp: entry.log.timestamp.length },
      })),
    };
  },
};
