import { Kafka, type KafkaOptions } from "@naru/client";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import {
  ConfigurableModuleBuilder,
  Inject,
  type DynamicModule,
  type OnApplicationShutdown,
  Logger as NestLogger,
} from "@nestjs/common";
import { AUTO_STARTUP, flushClient, isCloseDeferred, listenersModule } from "./listeners-module.ts";
import { checkNestVersion } from "./nest-version.ts";

/** The options of `forRoot`, and the result of the factory of `forRootAsync`. */
export type KafkaModuleOptions = KafkaOptions & Pick<KafkaModuleExtras, "autoStartup">;

/** Options that `forRoot` and `forRootAsync` accept in addition to the `Kafka` options. */
export interface KafkaModuleExtras {
  /** If false, listeners do not start until `app.get(KafkaListeners).start()`. Default: true. */
  readonly autoStartup?: boolean | undefined;
  /** Time in ms to wait for running handlers at shutdown. Default: 30,000. */
  readonly closeTimeoutMs: number;
  /** Time in ms to wait for pending sends at shutdown. Default: 30,000. */
  readonly clientCloseTimeoutMs?: number | undefined;
  /** Whether to commit a record when an exception filter returns an Error. Default: false. */
  readonly commitOnReturnedError?: boolean | undefined;
  /**
   * Whether global guards, interceptors, pipes and filters apply to listeners. Required if the
   * application has a listener and any of them.
   */
  readonly inheritAppConfig?: boolean | undefined;
  /** Whether the `KafkaTemplate` writes values that JSON changes, such as `NaN`. Default: false. */
  readonly lossyJson?: boolean | undefined;
}

const KAFKA_OPTIONS = Symbol("KafkaOptions");

checkNestVersion();

// API Extractor cannot bundle the declaration of a destructured constant.
const ConfigurableModuleClass = new ConfigurableModuleBuilder<KafkaModuleOptions>({
  optionsInjectionToken: KAFKA_OPTIONS,
})
  .setClassMethodName("forRoot")
  .setExtras<KafkaModuleExtras>(
    {
      autoStartup: undefined,
      closeTimeoutMs: 30_000,
      clientCloseTimeoutMs: undefined,
      commitOnReturnedError: false,
      inheritAppConfig: undefined,
      lossyJson: false,
    },
    withProviders,
  )
  .build().ConfigurableModuleClass;

/**
 * Provides `KafkaTemplate`, `KafkaListeners` and `Kafka` to all modules of an application, and
 * registers the `@KafkaListener` methods of its providers and controllers.
 *
 *     KafkaModule.forRoot({ bootstrapServers: "localhost:9092" })
 */
export class KafkaModule extends ConfigurableModuleClass implements OnApplicationShutdown {
  readonly #kafka: Kafka;

  constructor(kafka: Kafka) {
    super();
    this.#kafka = kafka;
  }

  /** Closes the client. During a shutdown, flushes it, and closes it after the last hook. */
  onApplicationShutdown(): Promise<void> {
    return isCloseDeferred(this.#kafka) ? flushClient(this.#kafka) : this.#kafka.close();
  }
}
Inject(Kafka)(KafkaModule, undefined, 0);

function withProviders(definition: DynamicModule, extras: KafkaModuleExtras): DynamicModule {
  const inject = [Kafka];
  const { lossyJson } = extras;

  return {
    ...definition,
    global: true,
    imports: [...(definition.imports ?? []), listenersModule(extras)],
    providers: [
      ...(definition.providers ?? []),
      {
        provide: AUTO_STARTUP,
        useFactory: (options: KafkaModuleOptions) => shouldStartListeners([extras, options]),
        inject: [KAFKA_OPTIONS],
      },
      { provide: Kafka, useFactory: createKafka, inject: [KAFKA_OPTIONS] },
      {
        provide: KafkaTemplate,
        useFactory: (kafka: Kafka) => new KafkaTemplate(kafka, { lossyJson }),
        inject,
      },
      { provide: KafkaListeners, useFactory: (kafka: Kafka) => new KafkaListeners(kafka), inject },
    ],
    exports: [Kafka, KafkaTemplate, KafkaListeners],
  };
}

function shouldStartListeners(sources: readonly Pick<KafkaModuleExtras, "autoStartup">[]): boolean {
  return sources.every(({ autoStartup = true }) => {
    if (typeof autoStartup === "boolean") return autoStartup;

    // An environment variable's "false" would otherwise start the listeners.
    throw new TypeError(
      `KafkaModule: autoStartup is ${JSON.stringify(autoStartup)}, expected a boolean.`,
    );
  });
}

function createKafka(options: KafkaModuleOptions): Kafka {
  const clientOptions = { ...options, logger: options.logger ?? nestLogger() };
  delete clientOptions.autoStartup;
  return new Kafka(clientOptions);
}

/** Returns a logger that writes to the application's Nest logger. */
function nestLogger(): NonNullable<KafkaOptions["logger"]> {
  const logger = new NestLogger("Kafka");
  return {
    error: (message) => logger.error(message),
    warn: (message) => logger.warn(message),
    info: (message) => logger.log(message),
    debug: (message) => logger.debug(message),
  };
}
