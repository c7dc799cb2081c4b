import type { BrokerOptions } from "@naru/broker";
import { serdes, topic, type ConsumerRecord, type Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import { KafkaStreams, StreamsBuilder, type KTable, type StreamsOptions } from "@naru/streams";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";

export const text = { key: serdes.string, value: serdes.string };
export const input = topic("t", text);
export const output = topic("out", text);
export const atLeastOnce = { processingGuarantee: "at_least_once" } as const;
export const exactlyOnce = { processingGuarantee: "exactly_once_v2" } as const;

/** A broker with the topics `input` and `output`, and machines for instances, in virtual time. */
export class StreamsFixture {
  readonly sim: SimulatedRuntime;
  readonly kafka: Kafka;
  readonly warnings: string[] = [];
  readonly #machines = new Map<string, SimulatedNode>();

  private constructor(sim: SimulatedRuntime, kafka: Kafka) {
    this.sim = sim;
    this.kafka = kafka;
  }

  static run(
    numPartitions: number,
    program: (fixture: StreamsFixture) => Promise<void>,
    config: BrokerOptions["config"] = {},
    imitation?: Imitation,
  ): Promise<void> {
    const sim = simulatedRuntime({ seed: 1 });
    const internalTopicConfig = {
      "offsets.topic.num.partitions": 1,
      "transaction.state.log.num.partitions": 1,
    };
    return sim.run(async () => {
      await startBrokerOn(sim.node(BROKER), { ...internalTopicConfig, ...config }, imitation);
      const kafka = clientOn(sim.node("client"));
      await kafka.admin().createTopic({ name: input.name, numPartitions });
      await kafka.admin().createTopic({ name: output.name, numPartitions: 1 });
      await program(new StreamsFixture(sim, kafka));
    });
  }

  create(
    builder: StreamsBuilder,
    options: Partial<StreamsOptions> = {},
    machine = "one",
  ): KafkaStreams {
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    return new KafkaStreams(clientOn(this.machine(machine), logger), builder, {
      applicationId: "app",
      ...options,
    });
  }

  async start(...args: Parameters<StreamsFixture["create"]>): Promise<KafkaStreams> {
    const streams = this.create(...args);
    await streams.start();
    return streams;
  }

  kill(machine = "one"): void {
    this.#machines.set(machine, this.#machines.get(machine)!.kill());
  }

  machine(name: string): SimulatedNode {
    return this.#machines.getOrInsertComputed(name, () => this.sim.node(name));
  }

  /** Sends records, then advances time by two seconds. */
  async send(
    records: readonly (readonly [key: string, value: string | null, timestamp?: number])[],
    to: string = input.name,
  ): Promise<void> {
    await using producer = this.kafka.producer();
    await producer.send(
      records.map(([key, value, timestamp]) => ({ topic: to, key, value, timestamp })),
    );
    await this.sim.clock.after(2_000);
  }

  async records(name: string): Promise<ConsumerRecord[]> {
    await using consumer = this.kafka.consumer({
      topics: [name],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
    return await listOf(consumer.records({ until: "end" }));
  }

  /** The committed output, as "key=value". */
  async results(): Promise<string[]> {
    return (await this.records(output.name)).map(
      ({ key, value }) => `${String(key)}=${String(value)}`,
    );
  }
}

/** Counts the input's values, after a repartition. */
export function countTopology(): { builder: StreamsBuilder; counts: KTable<string, number> } {
  const builder = new StreamsBuilder();
  const counts = builder
    .stream(input)
    .groupBy((_key, value) => value)
    .count({ store: "counts" });
  counts.toStream().mapValues(String).to(output);
  return { builder, counts };
}

export async function listOf<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = [];
  for await (const item of items) list.push(item);
  return list;
}
