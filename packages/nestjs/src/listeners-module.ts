import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import {
  Inject,
  type DynamicModule,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
} from "@nestjs/common";
import { DiscoveryModule, ModuleRef, ModulesContainer } from "@nestjs/core";
import { ClientShutdown } from "./client-shutdown.ts";
import type { HandlerOptions } from "./handler-context.ts";
import { registerProviders, rejectLazyListeners } from "./register-providers.ts";

export const AUTO_STARTUP = Symbol("autoStartup");
const OPTIONS = Symbol("ListenersOptions");
const closeDeferred = new WeakMap<Kafka, ClientShutdown>();
/** The clients of NestJS 10, where a flush would delay the hooks of ordinary modules. */
const notFlushed = new WeakSet<Kafka>();
let moduleCount = 0;

interface ListenersOptions extends Omit<HandlerOptions, "logger"> {
  readonly closeTimeoutMs: number;
  readonly clientCloseTimeoutMs?: number | undefined;
}

/** Starts the listeners after the application is ready, and closes them before other providers. */
class ListenersModule implements OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  readonly #moduleRef: ModuleRef;
  readonly #options: ListenersOptions;
  #starting: Promise<void> | undefined;
  #shutdownCallCount = 0;

  constructor(moduleRef: ModuleRef, modules: ModulesContainer, options: ListenersOptions) {
    this.#moduleRef = moduleRef;
    this.#options = options;
    const [ownModule, second] = [...modules.values()].filter(
      (each) => each.metatype === ListenersModule,
    );
    if (second !== undefined) {
      throw new Error(
        "KafkaModule is imported with options twice. Configure it once, because all modules " +
          "share its providers.",
      );
    }
    // Nest orders lifecycle hooks by distance from the root module: the farthest start first and
    // stop last. A distance of -1 keeps all other providers available for as long as handlers run.
    if (ownModule !== undefined) ownModule.distance = -1;
  }

  /** `init()` of a NestJS 11 microservice calls this hook twice. */
  onApplicationBootstrap(): Promise<void> {
    return (this.#starting ??= this.#start());
  }

  async #start(): Promise<void> {
    const { logger } = this.#kafka;
    registerProviders(this.#listeners, this.#moduleRef, { ...this.#options, logger });
    rejectLazyListeners(this.#moduleRef, logger);

    if (this.#moduleRef.get(AUTO_STARTUP, { strict: false })) await this.#listeners.start();
  }

  async onModuleDestroy(): Promise<void> {
    if (isCloseDeferred(this.#kafka)) return;

    closeDeferred.set(
      this.#kafka,
      new ClientShutdown(this.#kafka, this.#options.clientCloseTimeoutMs),
    );
    await this.#listeners.close({ timeoutMs: this.#options.closeTimeoutMs });
  }

  /** Called at both ends of the hook order. The second call closes the client. */
  async onApplicationShutdown(): Promise<void> {
    this.#shutdownCallCount += 1;
    if (this.#shutdownCallCount === 1) return;

    await closeDeferred.get(this.#kafka)?.close();
  }

  get #kafka(): Kafka {
    return this.#moduleRef.get(Kafka, { strict: false });
  }

  get #listeners(): KafkaListeners {
    return this.#moduleRef.get(KafkaListeners, { strict: false });
  }
}
// Applies the parameter decorators manually, because Node cannot parse decorator syntax.
for (const [index, token] of [ModuleRef, ModulesContainer, OPTIONS].entries()) {
  Inject(token)(ListenersModule, undefined, index);
}

/**
 * NestJS 10 stops modules in startup order, and later versions in reverse. With a module at each
 * end of the order, the listeners close first and the client closes last in both cases.
 */
class FarthestModule implements OnModuleDestroy, OnApplicationShutdown {
  readonly #moduleRef: ModuleRef;

  constructor(moduleRef: ModuleRef, modules: ModulesContainer) {
    this.#moduleRef = moduleRef;
    const ownModule = [...modules.values()].find((each) => each.metatype === FarthestModule);
    if (ownModule === undefined) return;

    // Global modules have the distance Number.MAX_VALUE. NestJS 12.8 sorts by their priority first.
    ownModule.distance = Infinity;
    ownModule.hooksPriority = Infinity;
  }

  onModuleDestroy(): Promise<void> {
    const kafka = this.#moduleRef.get(Kafka, { strict: false });
    if (!isCloseDeferred(kafka)) notFlushed.add(kafka);

    return this.#moduleRef.get(ListenersModule, { strict: false }).onModuleDestroy();
  }

  onApplicationShutdown(): Promise<void> {
    return this.#moduleRef.get(ListenersModule, { strict: false }).onApplicationShutdown();
  }
}

/**
 * Since NestJS 12.8, `KafkaModule` stops after every global module that injects from it, and so
 * possibly after a database. This module flushes the client before any global module stops.
 */
class BeforeGlobalsModule implements OnApplicationShutdown {
  readonly #moduleRef: ModuleRef;
  readonly #hasPriority: boolean;

  constructor(moduleRef: ModuleRef, modules: ModulesContainer) {
    this.#moduleRef = moduleRef;
    const ownModule = [...modules.values()].find((each) => each.metatype === BeforeGlobalsModule);
    this.#hasPriority = ownModule?.hooksPriority !== undefined;
    // Ordinary modules have the priority 0, and global modules at least 1.
    if (this.#hasPriority) ownModule!.hooksPriority = 0.5;
  }

  async onApplicationShutdown(): Promise<void> {
    if (this.#hasPriority) await flushClient(this.#moduleRef.get(Kafka, { strict: false }));
  }
}

for (const [index, token] of [ModuleRef, ModulesContainer].entries()) {
  for (const module of [FarthestModule, BeforeGlobalsModule])
    Inject(token)(module, undefined, index);
}

/** Returns whether a shutdown hook after `KafkaModule`'s closes the client. */
export function isCloseDeferred(kafka: Kafka): boolean {
  return closeDeferred.has(kafka);
}

/** Waits for loops and sends, because a global module's hook may close a database or exit. */
export async function flushClient(kafka: Kafka): Promise<void> {
  if (!notFlushed.has(kafka)) await closeDeferred.get(kafka)?.flush();
}

export function listenersModule({
  closeTimeoutMs,
  clientCloseTimeoutMs,
  commitOnReturnedError,
  inheritAppConfig,
}: ListenersOptions): DynamicModule {
  // NestJS 10 merges modules with equal metadata, which would hide a second `forRoot`.
  moduleCount += 1;

  return {
    module: ListenersModule,
    imports: [DiscoveryModule, FarthestModule, BeforeGlobalsModule],
    providers: [
      {
        provide: OPTIONS,
        useValue: {
          closeTimeoutMs,
          clientCloseTimeoutMs,
          commitOnReturnedError,
          inheritAppConfig,
          moduleCount,
        },
      },
    ],
  };
}
