import type { Logger, Runtime } from "@naru/runtime";
import { Admin } from "./admin/admin.ts";
import type { Closable, Cluster } from "./cluster/cluster.ts";
import { Consumer } from "./consumer/consumer.ts";
import type { ConsumerOptions } from "./consumer/consumer-options.ts";
import { clusterOf, type KafkaOptions } from "./kafka-options.ts";
import { Producer } from "./producer/producer.ts";
import type { ProducerOptions } from "./producer/producer-options.ts";
import type { RecordOf } from "./records/consumer-record.ts";
import type { Topic } from "./serdes/topic.ts";

/** The options of a `Kafka` that hold for what is made with it. */
export type KafkaDefaults = Pick<KafkaOptions, "producer" | "consumer" | "spring">;

/**
 * A Kafka cluster, and all that a program does with it. Nothing connects before it is needed; what
 * was made here is closed with it:
 *
 *     await using kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 */
export class Kafka {
  readonly #cluster: Cluster;
  readonly #defaults: KafkaDefaults;
  #isClosed = false;

  constructor(options: KafkaOptions = {}) {
    const { producer, consumer, spring } = options;
    this.#defaults = { producer, consumer, spring };
    this.#cluster = clusterOf(options);
    clusters.set(this, this.#cluster);
  }

  /** A producer of its own, with connections of its own. */
  producer(options: ProducerOptions = {}): Producer {
    return this.#keep(new Producer(this.#cluster, withDefaults(options, this.#defaults.producer)));
  }

  /**
   * A consumer of topics: as a member of `groupId`, or by itself without one. The types of its
   * records follow from the topics.
   */
  consumer<const T extends string | Topic = string>(
    options: ConsumerOptions<T>,
  ): Consumer<RecordOf<T>> {
    const all = withDefaults(options, this.#defaults.consumer);
    return this.#keep(new Consumer<RecordOf<T>>(this.#cluster, all as ConsumerOptions));
  }

  /** What was said here for producers, consumers, and libraries that stand on them. */
  get defaults(): KafkaDefaults {
    return this.#defaults;
  }

  /** Clock, network and chance, for libraries that stand on this one. */
  get runtime(): Runtime {
    return this.#cluster.runtime;
  }

  get logger(): Logger {
    return this.#cluster.logger;
  }

  /** Topics, configurations, groups, offsets and the cluster itself. */
  admin(): Admin {
    return new Admin(this.#cluster);
  }

  /** Closes all that was made here, and then the connections. Ends within `timeoutMs` (30,000). */
  async close(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(Array.from(this.#cluster.clients, (each) => each.close(options)));
    this.#cluster.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #keep<Made extends Closable>(made: Made): Made {
    if (this.#isClosed) void made.close();
    this.#cluster.clients.add(made);
    return made;
  }
}

const clusters = new WeakMap<Kafka, Cluster>();

/** The connections of a `Kafka`, for tools that send requests of their own. */
export function clusterBehind(kafka: Kafka): Cluster {
  const cluster = clusters.get(kafka);
  if (cluster !== undefined) return cluster;
  throw new TypeError(
    "this Kafka comes from another copy of @naru/client. Pass its options instead.",
  );
}

/** An option that is undefined counts as left out. */
function withDefaults<Options extends object>(options: Options, defaults: object = {}): Options {
  const set = Object.entries(options).filter(([, value]) => value !== undefined);
  return { ...defaults, ...Object.fromEntries(set) } as Options;
}
