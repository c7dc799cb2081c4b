import { KafkaListeners } from "@naru/listener";
import {
  Inject,
  type DynamicModule,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
} from "@nestjs/common";
import { DiscoveryModule, ModuleRef, ModulesContainer } from "@nestjs/core";
import type { FilterOptions } from "./handler-context.ts";
import { registerProviders } from "./register-providers.ts";

const OPTIONS = Symbol("ListenersOptions");

interface ListenersOptions extends FilterOptions {
  readonly closeTimeoutMs: number;
}

/** Starts the listeners when the application is ready, and closes them before all else ends. */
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
    // Nest calls the hooks of modules by their distance from the root: the farthest start first and
    // end last. Before the root, handlers find all other providers ready, up to the last record.
    if (own !== undefined) own.distance = -1;
  }

  async onApplicationBootstrap(): Promise<void> {
    registerProviders(this.#listeners, this.#moduleRef, this.#options);
    await this.#listeners.start();
  }

  async onModuleDestroy(): Promise<void> {
    await this.#listeners.close({ timeoutMs: this.#options.closeTimeoutMs });
  }

  get #listeners(): KafkaListeners {
    return this.#moduleRef.get(KafkaListeners, { strict: false });
  }
}
// What decorators of the parameters would do: Node cannot parse them.
for (const [index, token] of [ModuleRef, ModulesContainer, OPTIONS].entries()) {
  Inject(token)(ListenersModule, undefined, index);
}

export function listenersModule({
  closeTimeoutMs,
  commitOnReturnedError,
}: ListenersOptions): DynamicModule {
  return {
    module: ListenersModule,
    imports: [DiscoveryModule],
    providers: [{ provide: OPTIONS, useValue: { closeTimeoutMs, commitOnReturnedError } }],
  };
}
