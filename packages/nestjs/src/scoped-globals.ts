import { advise } from "@naru/client/parts";
import {
  ApplicationConfig,
  type ContextId,
  type DiscoveryService,
  type ModuleRef,
} from "@nestjs/core";
import { describeError } from "./describe-error.ts";
import { enhancerKinds, type GlobalEnhancerOptions } from "./global-enhancers.ts";

export type Provider = ReturnType<DiscoveryService["getProviders"]>[number];

export function isStatic(provider: Provider): boolean {
  return provider.isDependencyTreeStatic() && !provider.isTransient;
}

/** The request-scoped global enhancers, which Nest creates only for controllers. */
export class ScopedGlobals {
  readonly #moduleRef: ModuleRef;
  readonly #options: GlobalEnhancerOptions;
  readonly #enhancers: readonly { readonly kind: string; readonly enhancer: Provider }[];

  constructor(moduleRef: ModuleRef, options: GlobalEnhancerOptions) {
    const config = moduleRef.get(ApplicationConfig, { strict: false });

    this.#moduleRef = moduleRef;
    this.#options = options;
    this.#enhancers = enhancerKinds.flatMap(({ name: kind, plural }) =>
      config[`getGlobalRequest${plural}`]().map((enhancer) => ({ kind, enhancer })),
    );
  }

  /** Makes Nest create the enhancers with a provider. Throws if it would skip a guard or pipe. */
  addTo(provider: Provider): void {
    const { inheritAppConfig, logger } = this.#options;
    if (inheritAppConfig !== true) return;

    for (const { kind, enhancer } of this.#enhancers) {
      if (hasEnhancer(provider, enhancer)) continue;

      if (!isStatic(provider)) {
        provider.addEnhancerMetadata(enhancer);
        continue;
      }

      const name = `request-scoped global ${kind} ${enhancer.metatype?.name}`;
      if (kind === "guard" || kind === "pipe")
        throw new Error(
          `KafkaModule cannot start the listeners of ${String(provider.name)}, because the ${name} ` +
            "cannot apply to a singleton. To apply it, make that provider request-scoped. To skip " +
            "it, set inheritAppConfig: false, and put any other enhancers on the listener's method.",
        );

      logger.info(
        `The ${name} does not apply to the listeners of ${String(provider.name)}. To apply it, ` +
          "make that provider request-scoped.",
      );
    }
  }

  hasFilters(provider: Provider): boolean {
    return this.#enhancers.some(
      ({ kind, enhancer }) => kind === "exception filter" && hasEnhancer(provider, enhancer),
    );
  }

  /** Names the enhancers that cannot be constructed for a record, which Nest's error does not. */
  async reportFailed(provider: Provider, contextId: ContextId): Promise<void> {
    for (const { kind, enhancer } of this.#enhancers) {
      if (!hasEnhancer(provider, enhancer)) continue;

      await this.#moduleRef
        .resolve(enhancer.token as string, contextId, { strict: false })
        .catch((error: unknown) => {
          const name = `${kind} ${enhancer.metatype?.name}`;
          const message = `The global ${name} could not be constructed for a Kafka record. Cause: ${describeError(error)}`;
          advise(this.#options, "NARU_NEST_GLOBAL_ENHANCER_FAILED", message, {
            subject: `new ${name}`,
          });
        });
    }
  }
}

function hasEnhancer(provider: Provider, enhancer: Provider): boolean {
  return (provider.getEnhancersMetadata() ?? []).includes(enhancer);
}
