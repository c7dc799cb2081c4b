import type * as Declared from "../types/index.js";
import { createAdmin } from "./admin/create-admin.ts";
import type { KafkaContext } from "./cluster/cluster-link.ts";
import { createConsumer } from "./consumer/create-consumer.ts";
import { runtimeOf } from "./node/process.ts";
import { createProducer } from "./producer/create-producer.ts";
import { rootLogger } from "./root-logger.ts";

/** Not a private field, because tracers and dependency injection call methods through a Proxy. */
const CONTEXT = Symbol("context");

/**
 * The entry point for a Kafka cluster. Tracers patch these methods on the prototype, and then patch
 * the plain objects that they return.
 */
export class Kafka implements Declared.Kafka {
  /** A function, so that logging a `Kafka` does not reveal passwords. */
  readonly [CONTEXT]: () => KafkaContext;

  constructor(config: Declared.KafkaConfig) {
    const runtime = runtimeOf(config);
    const logger = rootLogger(config, runtime.clock);
    const context: KafkaContext = {
      config: { ...config },
      runtime,
      logger,
      offsetListeners: new Set(),
    };
    this[CONTEXT] = () => context;
  }

  producer(config: Declared.ProducerConfig = {}): Declared.Producer {
    return createProducer(this[CONTEXT](), { ...config });
  }

  consumer(config: Declared.ConsumerConfig): Declared.Consumer {
    return createConsumer(this[CONTEXT](), { ...config });
  }

  admin(config: Declared.AdminConfig = {}): Declared.Admin {
    return createAdmin(this[CONTEXT](), config);
  }

  logger(): Declared.Logger {
    return this[CONTEXT]().logger;
  }
}
