// Uses of released types that must continue to compile. `npm run check:types` checks this file.
import assert from "node:assert/strict";
import type { Duplex } from "node:stream";
import { test } from "node:test";
import type { BrokerOptions } from "@naru/broker";
import { Admin, Producer, serdes, topic } from "@naru/client";
import type {
  Cluster,
  CreateSocket,
  JsonOptions,
  Kafka,
  KafkaOptions,
  NewTopic,
  ProducerOptions,
  ProducerRecord,
  RecordMetadata,
  SchemaSerde,
  SendRecords,
  SentRecords,
  Serde,
  SocketTarget,
  StandardSchema,
  Topic,
} from "@naru/client";
import { fromProperties, fromSpring } from "@naru/client/config";
import type { FileOptions, SpringOptions } from "@naru/client/config";
import {
  KafkaTemplate,
  RecordStream,
  type BatchHandler,
  type BatchOptions,
  type DeadLetterTopicOptions,
  type HandlerFor,
  type KafkaListenerOptions,
  type KafkaListeners,
  type Listener,
  type LimitedPartition,
  type ListenerBatch,
  type ListenerOptions,
  type ListenerState,
  type OrderingKey,
  type TopicBatch,
  type TopicBatchHandler,
  type TopicBatchListenerOptions,
  type TransactionTemplate,
} from "@naru/listener";
import type { Cause, GroupLag, IsolatedKeys, MonitorOptions, Suspect } from "@naru/monitor";
import type { LagWords, Notice } from "@naru/monitor/words";
import type { Clock, DiskFile, Runtime } from "@naru/runtime";
import { nodeRuntime, withCustomSockets, withMemoryDisk } from "@naru/runtime/node";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { KafkaStreams, KStream, StreamsBuilder } from "@naru/streams";

type Assignable<From extends To, To> = [From, To];
type Side = "producer" | "consumer" | undefined;
/** The notice kinds that existing translations of the monitor's messages cover. */
type NoticeKind =
  | "unlisted"
  | "brokerFailed"
  | "denied"
  | "noCommitTimes"
  | "noSqlite"
  | `history${"InMemory" | "Damaged" | "Shared" | "Failed"}`;

export type ReadByPrograms = [
  Assignable<Notice["kind"], NoticeKind>,
  Assignable<FileOptions["side"], Side>,
  Assignable<SpringOptions["side"], Side>,
  Assignable<BrokerOptions["runtime"], Runtime | undefined>,
  Assignable<Runtime["crypto"], object>,
  Assignable<Clock["keepAlive"], object>,
  Assignable<Runtime["workers"]["threads"], object>,
];

export type ImplementedByPrograms = [
  Assignable<
    Pick<Clock, "nowMs" | "monotonicMs" | "schedule" | "after" | "keepAlive" | "atEndOfTurn">,
    Clock
  >,
  Assignable<
    Pick<
      ListenerState,
      "id" | "status" | "error" | `${"assigned" | "paused" | "stopped"}Partitions`
    >[],
    ReturnType<KafkaListeners["states"]>
  >,
  Assignable<Omit<DiskFile, "readLarge">, DiskFile>,
  Assignable<
    Pick<LagWords, "causes" | "firstSteps" | "notices" | "firstLoss" | "caughtUp">,
    LagWords
  >,
];

/** A program written for release 991a72d. It is compiled, not run. */
export async function firstReleaseProgram(cluster: Cluster): Promise<void> {
  const topics: NewTopic[] = [
    { name: "a", partitionCount: 3 },
    { name: "b", assignments: [[1]] },
  ];
  await new Admin(cluster).createTopics(topics);
  const options: ProducerOptions = { compressionLevel: 9, metadataMaxAgeMs: 1000 };
  const producer: Producer = new Producer(cluster, options);
  await producer.send({ topic: "a", value: "v" });

  // The type annotations that the changelog recommends.
  const admin: InstanceType<typeof Admin> = new Admin(cluster);
  await admin.describeGroups(["g"]);
  const first: InstanceType<typeof Producer> = new Producer(cluster);
  await first.send({ topic: "a", value: "v", headers: [{ key: "name", value: "value" }] });
}

/** Uses the type assertion that the changelog recommends for a runtime written for 991a72d. */
export function firstReleaseRuntime(clock: Omit<Clock, "keepAlive">): Runtime {
  const { disk, network, random, workers } = nodeRuntime();
  return { clock, disk, network, random, workers } as Runtime;
}

/** A program written for release 72ff1c0. It is compiled, not run. */
export async function secondReleaseProgram(kafka: Kafka, own: Runtime): Promise<void> {
  const admin: Admin = kafka.admin();
  const producer: Producer = kafka.producer();
  await admin.createTopic({ name: "a", numPartitions: 3 });
  await producer.send({ topic: "a", value: "v", headers: { name: "value" } });

  for (const { clock, disk } of [nodeRuntime(), withMemoryDisk(own)]) {
    clock.atEndOfNextTurn(() => {});
    await disk.open("a", { mode: "existing" }).readLarge(new Uint8Array(1), 0);
  }
  const { clock, disk } = simulatedRuntime({ seed: 1 });
  clock.atEndOfNextTurn(() => {});
  await disk.open("a", { mode: "existing" }).readLarge(new Uint8Array(1), 0);

  // A type that is inferred from `nodeRuntime()` must accept every other runtime.
  const start = (runtime = nodeRuntime()) => runtime;
  start(own);
}

/** A program written for release d4fc61a5. It is compiled, not run. */
export async function fourthReleaseProgram(
  kafka: Kafka,
  schema: StandardSchema<Date, string>,
): Promise<Date | null | undefined> {
  const options: JsonOptions = { stripUnknown: true, largeIntegers: "bigint" };
  const value: SchemaSerde<string, Date> = serdes.json(schema, options);
  const dates = topic("dates", { value });
  await kafka.producer().send({ topic: dates, value: "2030-01-01" });
  await new KafkaTemplate(kafka, { defaultTopic: "a" }).send(dates, new Date());
  await kafka.admin().unregisterController(2);

  const consumer = kafka.consumer({ topics: [dates] });
  const [record] = await consumer.poll({ timeoutMs: 1_000 });
  return record && { ...record }.value;
}

/** A program written for release 68c72ddd. It is compiled, not run. */
export async function fifthReleaseProgram(kafka: Kafka, builder: StreamsBuilder): Promise<void> {
  const key = serdes.string;
  const orders = topic("orders", { key, value: serdes.json<{ item: string }>({ lossy: true }) });
  kafka.producer({ transactionalId: "a", recoverExpiredTransactionalId: true });
  await new KafkaTemplate(kafka, { lossyJson: true }).send(orders, { item: "tea" });

  const titles = builder.table(topic("titles", { key, value: serdes.string }));
  builder
    .table(orders)
    .leftJoin(
      titles,
      (order) => order.item,
      (order, title) => title ?? order.item,
      { name: "a" },
    )
    .toStream()
    .mapValuesAsync(
      (title, _key, { signal }) => Promise.resolve(signal.aborted ? 0 : (title?.length ?? 0)),
      { concurrency: 4 },
    )
    .to(topic("lengths", { key, value: serdes.long }));
}

/** A program written for release d1197762. It is compiled, not run. */
export async function sixthReleaseProgram(
  kafka: Kafka,
  listeners: KafkaListeners,
): Promise<RecordMetadata> {
  const template = new KafkaTemplate(kafka);
  await kafka.producer().send({ topic: "a", value: "v" }, { timeoutMs: 1_000 });
  await template.send({ topic: "a", value: "v" }, { timeoutMs: 1_000 });

  const forward = (bound: TransactionTemplate) => bound.send("b", "v");
  listeners.listen("a", { groupId: "g", transactional: true }, async (_, record) => {
    await forward(template.inTransactionOf(record));
  });
  return template.inTransaction(forward);
}

/** Release d1197762 added retries, listeners and the list of instances to streams. */
export function sixthReleaseStream(
  events: KStream<string, string>,
  streams: KafkaStreams,
): (number | undefined)[] {
  events.mapValuesAsync((event) => Promise.resolve(event), { retryIf: ({ code }) => code === 503 });
  streams.setStateListener((state, previous) => state === "RUNNING" && previous === "REBALANCING");
  streams.setGlobalStateRestoreListener({
    onRestoreEnd: ({ partition }, store, count) => [partition, store.length, count.toFixed()],
  });

  return streams.streamsMetadataForStore("counts").map(({ hostInfo }) => hostInfo?.port);
}

/** A program written for release a376efb7. It is compiled, not run. */
export async function seventhReleaseProgram(kafka: Kafka, state: ListenerState): Promise<boolean> {
  const consumer = { pauseWithoutSession: true, assumedSessionTimeoutMs: 45_000 };
  const template = new KafkaTemplate(kafka, { boundSendsOnly: false });

  await using stream = new RecordStream(kafka, "a", { groupId: "g", maxOpenRecords: 9, consumer });
  for await (const { record, done } of stream) {
    await template.send("b", record.offset.toFixed());
    done();
  }

  return state.isConnected === true && !state.stuckPartitions?.some(({ attempt }) => attempt > 1);
}

/** A program written for release 62f59e1b. It is compiled, not run. */
export function eighthReleaseProgram(listeners: KafkaListeners, state: ListenerState): string[] {
  const orderingKey: OrderingKey = ({ value }) => value?.toString();
  const options = { groupId: "g", ordering: "key", orderingKey, concurrency: 8 } as const;
  listeners.listen("a", options, (_, { offset }) => void offset.toFixed());
  listeners.listen("b", { ...options, batch: true }, (values) => void values.length);

  const limited: readonly LimitedPartition[] = state.limitedPartitions ?? [];
  const load = (state.runningHandlers ?? 0) + (state.waitingRecords ?? 0);
  return limited.filter(({ bound }) => bound === "memory").map((each) => `${each.topic}: ${load}`);
}

/** Release 62f59e1b added alert limits to the monitor. */
export type AlertLimits = [
  Assignable<{ alertAfter: readonly ["15m", "report-*=26h"] }, MonitorOptions>,
  Assignable<GroupLag["alertAfterMs"], number | undefined>,
];

/** A program written for release 18a574df. It is compiled, not run. */
export function ninthReleaseProgram(listeners: KafkaListeners, state: ListenerState): number {
  const batch: BatchOptions = { maxRecords: 500, maxWaitMs: 200 };
  const deadLetterTopic: DeadLetterTopicOptions = { suffix: "-dead", numPartitions: 1 };
  const options: TopicBatchListenerOptions = { groupId: "g", batch, deadLetterTopic };
  const handler: TopicBatchHandler = (values, topicBatch: TopicBatch) =>
    values.filter((_, index) => !topicBatch.willRedeliver(index));
  listeners.listen("a", options, handler);

  const byKey = { groupId: "g", ordering: "key", deadLetterTopic: true } as const;
  listeners.listen("b", { ...byKey, isolateHotKeys: true }, (_, { offset }) => offset);
  listeners.listen("c", { ...byKey, isolateHotKeys: 16, batch: true }, (_, each) =>
    each.willRedeliver(each.partition),
  );

  return (state.isolatedKeys ?? 0) + (state.rereadBytes ?? 0);
}

/** Release 18a574df added custom sockets. */
export function ninthReleaseSocket(open: (target: SocketTarget) => Duplex): KafkaOptions[] {
  const createSocket: CreateSocket = ({ host, port, signal }) => open({ host, port, signal });

  return [
    { bootstrapServers: "a:9092", createSocket },
    { bootstrapServers: "a:9092", createSocket: (target) => Promise.resolve(open(target)) },
    { bootstrapServers: "a:9092", runtime: withCustomSockets(nodeRuntime(), createSocket) },
  ];
}

/** Release 18a574df added isolated keys to the monitor's causes. */
export type HotKeyCauses = [
  Assignable<IsolatedKeys, { count: number; othersOffset: number }>,
  Assignable<NonNullable<Extract<Cause, { kind: "late" }>["hotKey"]>, IsolatedKeys>,
  Assignable<"hotKey" | "deadLetters", Suspect>,
];

/** The types that `typedAvro` gives a record with a `long` field. */
type Input = { n: bigint | number };
type Output = { n: bigint };

/** Release d4fc61a5 inferred a serde's input type. Uses the annotation from the upgrade notes. */
export function fourthReleaseStream(
  events: KStream<string, Output>,
  value: Serde<Input, Output>,
  audit: (stream: KStream<string, Input>) => void,
): void {
  const copied: KStream<string, Input> = events.mapValues((event) => ({ ...event }), { value });

  audit(copied);
  copied.merge(events.mapValues(() => ({ n: 1 }), { value }));
  copied.groupByKey().reduce((a, b) => ({ n: Number(a.n) + Number(b.n) }));
}

/** Release 68c72ddd infers the output type for the same expression. */
export function fifthReleaseStream(
  events: KStream<string, Output>,
  value: Serde<Input, Output>,
  audit: (stream: KStream<string, Output>) => void,
): void {
  const copied = events.mapValues((event) => ({ ...event }), { value });

  audit(copied);
  copied.merge(events).mapValues(({ n }) => n + 1n);
  copied.groupByKey().reduce((a, b) => ({ n: a.n + b.n }));
}

/** Release 68c72ddd added two causes. The upgrade notes recommend `Partial` for older tables. */
export type CauseKinds = [
  Assignable<Record<"recordsLost" | "keepsUp", string>, Partial<Record<Cause["kind"], string>>>,
  Assignable<"unassigned" | "uncommitted", Cause["kind"]>,
];

/** A wrapper of `send` with the two overloads of release d4fc61a5. */
export function fourthReleaseSend(logged: {
  <T extends string | Topic>(record: ProducerRecord<T>): Promise<RecordMetadata>;
  <const T extends readonly (string | Topic)[]>(records: {
    readonly [Index in keyof T]: ProducerRecord<T[Index]>;
  }): Promise<SentRecords>;
}): SendRecords {
  return logged;
}

/** Release 68c72ddd accepts an argument that is either a record or an array. */
export async function fifthReleaseSend(
  send: SendRecords,
  records: ProducerRecord | ProducerRecord[],
): Promise<void> {
  await send(records);
}

test("fromSpring and fromProperties accept the released option types", () => {
  const options: SpringOptions = { side: "consumer" };
  assert.equal(fromSpring("spring.kafka.client-id: a", options).clientId, "a");
  assert.equal(fromProperties("client.id=a", options).clientId, "a");
});

test("a batch handler's unit test passes a batch with only the members of 0.8.0", () => {
  const typed: HandlerFor<string, true> = (_, { partition }) => partition;
  const handler: BatchHandler = typed;
  const { signal } = new AbortController();
  const batch: ListenerBatch = { topic: "t", partition: 3, records: [], signal, fail: () => {} };
  const listen = <Batch extends boolean>(
    listeners: Pick<KafkaListeners, "listen">,
    options: ListenerOptions & { batch?: Batch },
    generic: HandlerFor<string, Batch>,
  ): unknown => listeners.listen("t", options, generic);

  assert.equal(handler([], batch), 3);
  assert.equal(listen({ listen: () => "listener" as never }, { batch: true }, typed), "listener");
});

test("the batch option and setting are read as booleans", () => {
  const isBatch = (
    options: ListenerOptions | KafkaListenerOptions | Listener["settings"],
  ): boolean | undefined => options.batch;

  assert.equal(isBatch({ batch: true }), true);
});

test("listen has one signature, which a wrapper can forward", () => {
  const groupOf = (...[, { groupId }]: Parameters<KafkaListeners["listen"]>) => groupId;

  assert.equal(
    groupOf("t", { groupId: "g" }, () => {}),
    "g",
  );
});
