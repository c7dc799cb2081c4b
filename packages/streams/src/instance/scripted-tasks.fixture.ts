import { serdes, topic, type Consumer, type TopicPartition } from "@naru/client";
import { silentLogger, StackTraces, type Clock } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { StreamsBuilder, topologyOf } from "../dsl/streams-builder.ts";
import { streamsSettings, type StreamsOptions } from "../options/streams-options.ts";
import { MemoryStorage, type Checkpoint } from "../state/storage.ts";
import { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { NO_HEADERS } from "../stream-record.ts";
import { CallSlots } from "../task/call-slots.ts";
import { createStore, zeroMetrics, type TaskHost } from "../task/task-host.ts";
import { TopicFlow } from "../topics/topic-flow.ts";
import { topicsOf, type SubTopology } from "../topology/plan.ts";
import { InputProgress } from "./input-progress.ts";
import type { InstanceParts } from "./instance-parts.ts";
import { Listeners } from "./listeners.ts";
import { RunningTask } from "./running-task.ts";
import { TimeSlicer } from "./time-slicer.ts";
import { transactionLimits } from "./transaction-timeout.ts";

export const text = { key: serdes.string, value: serdes.string };
export const [a, b, out] = [topic("a", text), topic("b", text), topic("out", text)];
/** The committed offset at which each task starts. */
export const START_OFFSET = 10;

/** A consumer whose positions and lags are set by the test. Each topic has one partition. */
class ScriptedConsumer {
  readonly positions = new Map<string, number>();
  /** The default lag is 0. */
  readonly lags = new Map<string, number | undefined>();
  readonly fetching = new Set<string>();

  position = ({ topic: name }: TopicPartition) => this.positions.get(name);
  currentLag = ({ topic: name }: TopicPartition) => (this.lags.has(name) ? this.lags.get(name) : 0);
  seek = (to: { topic: string; offset: number }) => this.positions.set(to.topic, to.offset);
  pause = ({ topic: name }: TopicPartition) => this.fetching.delete(name);
  resume(...partitions: TopicPartition[]): void {
    for (const { topic: name } of partitions) this.fetching.add(name);
  }
}

interface Script {
  readonly define: (builder: StreamsBuilder) => void;
  readonly options?: Partial<StreamsOptions>;
}

/**
 * The running tasks of a topology, without a broker. A test controls each record, lag and
 * millisecond, which a real consumer does not allow.
 */
export class ScriptedTasks {
  readonly clock: Clock;
  readonly parts: InstanceParts;
  readonly consumer = new ScriptedConsumer();
  readonly tasks: RunningTask[];
  /** Sent records, checkpoints and warnings, in order. */
  readonly events: string[] = [];
  /** How long a storage is busy after each checkpoint. */
  checkpointMs = 0;

  private constructor(clock: Clock, { define, options }: Script) {
    const builder = new StreamsBuilder();
    define(builder);
    const host: TaskHost = {
      plan: topologyOf(builder, options ?? {}).plan,
      settings: streamsSettings({ applicationId: "app", ...options }),
      logger: { ...silentLogger, warn: (line) => void this.events.push(line) },
      stackTraces: new StackTraces(),
      metrics: zeroMetrics(),
      globalStores: new Map(),
      callSlots: new CallSlots(clock),
      nowMs: () => clock.monotonicMs(),
      send: (record) => this.events.push(`send ${record.topic} ${record.key as string}`),
      wrapSerde: (serde) => serde,
    };
    const layout = {
      flow: new TopicFlow(host.plan, "app"),
      topic: (name: string) => (name.includes("unlogged") ? undefined : { topicId: name }),
    };
    const kafka = { runtime: { clock }, logger: host.logger };
    const listeners = new Listeners(host.logger, () => "RUNNING");
    this.clock = clock;
    this.parts = {
      host,
      kafka,
      layout,
      inputProgress: new InputProgress(),
      listeners,
      timeSlicer: new TimeSlicer(clock),
      transactionLimits: transactionLimits({ defaults: {} }, host),
    } as InstanceParts;
    this.tasks = host.plan.subTopologies().map((each) => this.#start(each));
  }

  static run(script: Script, program: (tasks: ScriptedTasks) => Promise<void>): Promise<void> {
    const sim = simulatedRuntime({ seed: 1 });
    return sim.run(async () => {
      await sim.clock.after(100_000);
      await program(new ScriptedTasks(sim.clock, script));
    });
  }

  /** Polls records with these keys. Their timestamps are 100 times their offsets. */
  async poll(name: string, keys: readonly string[], value = "v"): Promise<void> {
    const first = this.consumer.positions.get(name)!;
    this.consumer.positions.set(name, first + keys.length);
    const task = this.tasks.find((each) => each.task.queues.has(name))!;
    await task.add(
      keys.map((key, index) => ({
        topic: name,
        partition: 0,
        offset: first + index,
        timestamp: 100 * (first + index),
        headers: NO_HEADERS,
        key: Buffer.from(key),
        value: Buffer.from(value),
      })),
    );
  }

  /** Polls records and processes them. */
  async process(...records: Parameters<ScriptedTasks["poll"]>): Promise<void> {
    await this.poll(...records);
    for (const task of this.tasks) while (task.process()) await this.parts.timeSlicer.pause();
  }

  takeEvents(): string[] {
    return this.events.splice(0);
  }

  #start(subTopology: SubTopology): RunningTask {
    const offsetMetadata = new TaskOffsetMetadata();
    const stores = subTopology.stores.map((spec) => {
      const storage = Object.assign(new MemoryStorage(), {
        commit: ({ topicId, offsets }: Checkpoint) =>
          this.events.push(`checkpoint ${spec.name} at ${topicId}@${offsets[0]}`),
        afterCommit: async () => {
          if (this.checkpointMs > 0) await this.clock.after(this.checkpointMs);
        },
      });
      return createStore(this.parts.host, { spec, storage, partition: 0, marks: offsetMetadata });
    });
    const offsets = topicsOf("app", subTopology.sources).map((name) => ({
      topic: name,
      partition: 0,
      offset: START_OFFSET,
    }));
    const restored = { id: "0_0", subTopology, stores, offsetMetadata, offsets };
    return new RunningTask(this.parts, this.consumer as unknown as Consumer, restored);
  }
}
