import { Kafka, type ConsumerRecord, type TopicPartition } from "@naru/client";
import { Kafka as KafkaJs, logLevel, type KafkaMessage } from "@naru/kafkajs";
import { KafkaListeners } from "@naru/listener";
import type { Logger, Runtime } from "@naru/runtime";
import type { Cluster } from "@naru/testing";
import { partitionName, type Delivery, type PartitionOffset } from "./model.ts";
import { GROUP_ID, TOPICS, USER, type Plan } from "./plan.ts";

/** One running application. `pause` and `seek` return false if the API cannot apply them now. */
export interface Driver {
  readonly started: Promise<void>;
  pause(partition: TopicPartition): boolean;
  resume(partition: TopicPartition): void;
  seek(target: PartitionOffset): boolean;
  close(): Promise<void>;
}

interface DriverOptions {
  readonly plan: Plan;
  readonly cluster: Pick<Cluster, "clientOptions" | "clientSettings">;
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly handle: (records: readonly Delivery[]) => Promise<void>;
  readonly onAssigned?: (partitions: readonly TopicPartition[]) => void;
  /** Called without an argument if the API does not report the partitions. */
  readonly onRevoked: (partitions?: readonly TopicPartition[]) => void;
  /** Reports an error after which the application continues. */
  readonly onError: (error: unknown) => void;
  /** Reports an error after which the application must be restarted. */
  readonly onCrash: (error: unknown) => void;
}

export const DRIVERS = {
  consumer: startConsumer,
  listener: startListener,
  kafkajs: startKafkaJs,
} as const satisfies Record<Plan["api"], (options: DriverOptions) => Driver>;

export const SESSION_TIMEOUT_MS = 15_000;
const FETCH_MAX_WAIT_MS = 3_000;
const LOOP_BACKOFF_MS = 1_000;

function startConsumer(options: DriverOptions): Driver {
  const { plan, runtime, handle, onRevoked, onError } = options;
  const paused = new Set<string>();
  /** Partitions whose pause the consumer must preserve. The application pauses the others again. */
  let retained = new Set<string>();
  let isClosed = false;

  const release = (partitions: readonly TopicPartition[]): void => {
    for (const partition of partitions) retained.delete(partitionName(partition));
    onRevoked(partitions);
  };
  const consumer = connect(options).consumer({
    ...consumerOptionsOf(plan),
    ...(plan.groupProtocol && { groupId: GROUP_ID }),
    topics: TOPICS,
    fetchMaxBytes: plan.bufferBytes,
    onPartitionsLost: release,
    onPartitionsRevoked: plan.groupProtocol === "classic" ? onRevoked : release,
    onPartitionsAssigned: (partitions) => {
      options.onAssigned?.(partitions);
      const added = partitions.filter((each) => !retained.has(partitionName(each)));
      consumer.pause(...added.filter((each) => paused.has(partitionName(each))));
      retained = new Set(consumer.assignment().map(partitionName));
    },
  });
  const isIn = (partitions: TopicPartition[], partition: TopicPartition): boolean =>
    partitions.map(partitionName).includes(partitionName(partition));

  const consume = async (): Promise<void> => {
    try {
      if (plan.isBatch)
        await consumer.forEachBatch(({ records }) => handle(records.map(deliveryOf)));
      else await consumer.forEach((record) => handle([deliveryOf(record)]));
    } catch (error) {
      onError(error);
      await runtime.clock.after(LOOP_BACKOFF_MS);
      if (!isClosed) void consume();
    }
  };
  void consume();

  return {
    started: Promise.resolve(),
    pause(partition) {
      if (!isIn(consumer.assignment(), partition)) return false;
      paused.add(partitionName(partition));
      consumer.pause(partition);
      return true;
    },
    resume(partition) {
      paused.delete(partitionName(partition));
      if (isIn(consumer.paused(), partition)) consumer.resume(partition);
    },
    seek(target) {
      if (!isIn(consumer.assignment(), target)) return false;
      consumer.seek(target);
      return true;
    },
    close() {
      isClosed = true;
      return consumer.close();
    },
  };
}

function startListener(options: DriverOptions): Driver {
  const { plan, handle, onRevoked } = options;
  const listeners = new KafkaListeners(connect(options));
  const settings = {
    ...(plan.groupProtocol && { groupId: GROUP_ID }),
    concurrency: plan.concurrency,
    maxBufferedBytes: plan.bufferBytes,
    consumer: consumerOptionsOf(plan),
  };

  const listener = plan.isBatch
    ? listeners.listen(TOPICS, { ...settings, batch: true }, (_, { records }) =>
        handle(records.map(deliveryOf)),
      )
    : listeners.listen(TOPICS, settings, (_, record) => handle([deliveryOf(record)]));
  listener.on("assigned", ({ partitions }) => options.onAssigned?.(partitions));
  listener.on("revoked", ({ partitions }) => onRevoked(partitions));

  return {
    started: listeners.start(),
    pause(partition) {
      listener.pause(partition);
      return true;
    },
    resume: (partition) => listener.resume(partition),
    seek: () => false,
    close: () => listeners.close(),
  };
}

function startKafkaJs(options: DriverOptions): Driver {
  const { plan, cluster, runtime, handle, onRevoked, onCrash } = options;
  const settings = { ...cluster.clientSettings(USER), runtime, logLevel: logLevel.NOTHING };
  const consumer = new KafkaJs(settings).consumer({
    groupId: GROUP_ID,
    groupProtocol: plan.groupProtocol!,
    ...(plan.groupProtocol === "classic" && { sessionTimeout: SESSION_TIMEOUT_MS }),
    rebalanceTimeout: plan.rebalanceTimeoutMs ?? 60_000,
    maxBytes: plan.bufferBytes,
    maxBytesPerPartition: plan.partitionFetchBytes,
    metadataMaxAge: plan.metadataMaxAgeMs,
    // As in KafkaJS, an automatic restart discards pauses and seeks, so the model must observe it.
    retry: { retries: 5, restartOnFailure: async () => plan.restartsItself === true },
  });

  let isRunning = false;
  consumer.on(consumer.events.STOP, () => (isRunning = false));
  consumer.on(consumer.events.CRASH, ({ payload }) => onCrash(payload.error));
  consumer.on(consumer.events.REBALANCING, () => onRevoked());
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    onRevoked();
    for (const [topic, partitions] of Object.entries(payload.memberAssignment))
      options.onAssigned?.(partitions.map((partition) => ({ topic, partition })));
  });

  const handleMessages = ({ topic, partition }: TopicPartition, messages: KafkaMessage[]) =>
    handle(
      messages.map(({ offset, value }) =>
        deliveryOf({ topic, partition, offset: Number(offset), value }),
      ),
    );
  const run = async (): Promise<void> => {
    await consumer.subscribe({ topics: TOPICS, fromBeginning: true });
    isRunning = true;
    await consumer.run({
      partitionsConsumedConcurrently: plan.concurrency,
      ...(plan.isBatch
        ? { eachBatch: ({ batch }) => handleMessages(batch, batch.messages) }
        : { eachMessage: (payload) => handleMessages(payload, [payload.message]) }),
    });
  };

  return {
    started: run(),
    pause({ topic, partition }) {
      if (isRunning) consumer.pause([{ topic, partitions: [partition] }]);
      return isRunning;
    },
    resume({ topic, partition }) {
      if (isRunning) consumer.resume([{ topic, partitions: [partition] }]);
    },
    seek(target) {
      if (isRunning) consumer.seek({ ...target, offset: String(target.offset) });
      return isRunning;
    },
    close: () => consumer.disconnect(),
  };
}

function connect({ plan, cluster, runtime, logger }: DriverOptions): Kafka {
  const { metadataMaxAgeMs } = plan;
  return new Kafka({ ...cluster.clientOptions(USER), runtime, logger, metadataMaxAgeMs });
}

function consumerOptionsOf(plan: Plan) {
  return {
    ...(plan.groupProtocol && { groupProtocol: plan.groupProtocol }),
    ...(plan.groupProtocol === "classic" && { sessionTimeoutMs: SESSION_TIMEOUT_MS }),
    ...(plan.isCooperative && { partitionAssignmentStrategy: "cooperative-sticky" }),
    maxPollIntervalMs: plan.rebalanceTimeoutMs,
    autoOffsetReset: plan.autoOffsetReset,
    fetchMaxWaitMs: FETCH_MAX_WAIT_MS,
    maxPartitionFetchBytes: plan.partitionFetchBytes,
    maxPollRecords: plan.maxPollRecords,
  };
}

function deliveryOf(record: PartitionOffset & Pick<ConsumerRecord, "value">): Delivery {
  const { topic, partition, offset, value } = record;
  return { topic, partition, offset, value: String(value).trimEnd() };
}
