import { Kafka, serdes, topic } from "@naru/client";
import type { NamespacedCluster } from "@naru/harness/network/namespaced-cluster";
import { newDirectory } from "@naru/harness/temp-directories";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { METADATA_MAX_AGE_MS, type Role } from "./handover-group.ts";
import { INPUT, lineLogger, type ReaderOptions } from "./members.ts";

const APPLICATION_ID = "counter";
const STORE = "counts";
const CHANGELOG = `${APPLICATION_ID}-${STORE}-changelog`;
const TEXT = { key: serdes.string, value: serdes.string };

/** The topic that receives the new count of a key for each input record. */
export const COUNTS_TOPIC = "totals";

/** An exactly-once streams application that counts the input records by key. */
export class StreamsCounter implements AsyncDisposable {
  /** The value of the most recent input record. */
  lastValue = 0;
  readonly errors: string[] = [];
  readonly #bootstrapServers: string;
  readonly #options: ReaderOptions;
  #instance: AsyncDisposableStack | undefined;

  private constructor(bootstrapServers: string, options: ReaderOptions) {
    this.#bootstrapServers = bootstrapServers;
    this.#options = options;
  }

  /** Creates the application's topics, so that the victim leads its changelog. */
  static async create(cluster: NamespacedCluster, options: ReaderOptions): Promise<StreamsCounter> {
    await cluster.createTopics([COUNTS_TOPIC]);
    await cluster.createTopics([CHANGELOG], { "cleanup.policy": "compact" });
    return new StreamsCounter(cluster.bootstrap, options);
  }

  /** Replaces the instance. The new one has no local state, and restores the whole changelog. */
  async start(role: Role): Promise<void> {
    await this.#instance?.disposeAsync();
    const instance = (this.#instance = new AsyncDisposableStack());

    const { metadataCrossCheck, trace } = this.#options;
    const kafka = new Kafka({
      bootstrapServers: this.#bootstrapServers,
      metadataMaxAgeMs: METADATA_MAX_AGE_MS[role],
      metadataCrossCheck,
      logger: lineLogger((line) => trace(`${APPLICATION_ID}-${role}: ${line}`)),
    });
    const streams = new KafkaStreams(instance.use(kafka), this.#topology(), {
      applicationId: APPLICATION_ID,
      processingGuarantee: "exactly_once_v2",
      stateDir: newDirectory("state"),
      statestoreCacheMaxBytes: 0,
    });
    instance.defer(() => streams.close({ leaveGroup: true }));

    const run = streams.start().then(() => streams.ended);
    run.catch((error: unknown) => this.errors.push(`an instance failed: ${String(error)}`));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#instance?.disposeAsync();
  }

  #topology(): StreamsBuilder {
    const builder = new StreamsBuilder();
    builder
      .stream(topic(INPUT.topic, TEXT))
      .peek((_, value) => void (this.lastValue = Number(value)))
      .groupByKey()
      .count({ store: STORE })
      .toStream()
      .mapValues(String)
      .to(topic(COUNTS_TOPIC, TEXT));
    return builder;
  }
}
