import * as timers from "node:timers/promises";
import { Kafka, type Producer } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { WireConnection, type Address } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";

const PAUSE_MS = 100;
const VALUES = ["0", "1", "2"];

/** Continuously produces a few records to every partition of a topic. */
export class TopicWriter {
  /** The end offset of each partition. */
  readonly endOffsets: number[];
  readonly #kafka: Kafka;
  readonly #producer: Producer;
  readonly #topic: string;
  #isStopped = false;
  #isPaused = false;
  #error: unknown;
  #round: Promise<void> | undefined;
  #running: Promise<unknown> | undefined;

  private constructor({ host, port }: Address, topic: string, partitions: number) {
    this.#kafka = new Kafka({ bootstrapServers: `${host}:${port}`, logger: silentLogger });
    this.#producer = this.#kafka.producer();
    this.#topic = topic;
    this.endOffsets = Array.from({ length: partitions }, () => 0);
  }

  /** Creates the topic and starts producing. */
  static async start(address: Address, topic: string, partitions: number): Promise<TopicWriter> {
    using connection = await WireConnection.open(address);
    await createTopic(connection, topic, { partitions });
    const writer = new TopicWriter(address, topic, partitions);
    writer.#running = writer.#run().catch((error: unknown) => (writer.#error = error));
    return writer;
  }

  /** Pauses the writer, and resolves when the in-flight writes have completed. */
  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#round;
  }

  resume(): void {
    this.#isPaused = false;
  }

  /** Stops the writer. Throws if a write failed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
    await this.#kafka.close();
    if (this.#error !== undefined) throw this.#error;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      if (!this.#isPaused) {
        this.#round = this.#writeAll();
        await this.#round;
      }
      await timers.setTimeout(PAUSE_MS);
    }
  }

  async #writeAll(): Promise<void> {
    const records = this.endOffsets.flatMap((_, partition) =>
      VALUES.map((value) => ({ topic: this.#topic, partition, value })),
    );
    const sent = await this.#producer.send(records);
    for (const { partition, offset } of sent) this.endOffsets[partition] = offset + 1;
  }
}
