import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import {
  Inject,
  type DynamicModule,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
} from "@nestjs/common";
import { DiscoveryModule, ModuleRef, ModulesContainer } from "@nestjs/core";
import type { HandlerOptions } from "./handler-context.ts";
import { registerProviders } from "./register-providers.ts";

const OPTIONS = Symbol("ListenersOptions");

interface ListenersOptions extends HandlerOptions {
  readonly closeTimeoutMs: number;
}

/** Starts the listeners after the application is ready, and closes them before other providers. */
class ListenersModule implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #moduleRef: ModuleRef;
  readonly #options: ListenersOptions;

  constructor(moduleRef: ModuleRef, modules: ModulesContainer, options: ListenersOptions) {
    this.#moduleRef = moduleRef;
    this.#options = options;
    const [own, second] = [...modules.values()].filter((each) => each.metatype === ListenersModule);
    if (second !== undefined) {
      throw new Error(
        "KafkaModule is imported with options twice. Configure it once, because all modules " +
          "share its providers.",
      );
    }
    // Nest orders lifecycle hooks by distance from the root module: the farthest start first and
    // stop last. A distance of -1 keeps all other providers available for as long as handlers run.
    if (own !== undefined) own.distance = -1;
  }

  async onApplicationBootstrap(): Promise<void> {
    const warn = (message: string): void => this.#kafka.logger.warn(message);
    registerProviders(this.#listeners, this.#moduleRef, { ...this.#options, warn });
    await this.#listeners.start();
  }

  async onModuleDestroy(): Promise<void> {
    await this.#listeners.close({ timeoutMs: this.#options.closeTimeoutMs });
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

export function listenersModule({
  closeTimeoutMs,
  commitOnReturnedError,
  inheritAppConfig,
}: ListenersOptions): DynamicModule {
  return {
    module: ListenersModule,
    imports: [DiscoveryModule],
    providers: [
      { provide: OPTIONS, useValue: { closeTimeoutMs, commitOnReturnedError, inheritAppConfig } },
    ],
  };
}
