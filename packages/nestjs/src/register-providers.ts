import { isDecorated, type KafkaListeners } from "@naru/listener";
import {
  ApplicationConfig,
  ContextIdFactory,
  DiscoveryService,
  ExternalContextCreator,
  type ContextId,
  type ModuleRef,
} from "@nestjs/core";
import { HandlerContext, type Called, type HandlerOptions } from "./handler-context.ts";

type Provider = ReturnType<DiscoveryService["getProviders"]>[number];

/** Registers each provider and controller whose methods have `@KafkaListener`. */
export function registerProviders(
  listeners: KafkaListeners,
  moduleRef: ModuleRef,
  options: HandlerOptions,
): void {
  const discovery = moduleRef.get(DiscoveryService, { strict: false });
  const context = new HandlerContext(
    moduleRef.get(ExternalContextCreator, { strict: false }),
    options,
  );
  const seen = new Set<object>();
  for (const provider of [...discovery.getProviders(), ...discovery.getControllers()]) {
    const isStatic = provider.isDependencyTreeStatic() && !provider.isTransient;
    const instance: unknown = isStatic ? provider.instance : provider.metatype?.prototype;
    // `useExisting` registers one instance under several tokens.
    if (typeof instance !== "object" || instance === null || seen.has(instance)) continue;
    seen.add(instance);
    if (!isDecorated(instance)) continue;

    if (options.inheritAppConfig !== false) addScopedGlobals(provider, moduleRef, options);
    listeners.register(instance, (name) => {
      const method = String(name);
      return isStatic
        ? context.wrap({ instance, method })
        : perRecord(provider, moduleRef, (place) => context.wrap({ ...place, method }));
    });
  }
}

/** Nest creates request-scoped global enhancers only for controllers. */
function addScopedGlobals(
  provider: Provider,
  moduleRef: ModuleRef,
  { warn }: HandlerOptions,
): void {
  const config = moduleRef.get(ApplicationConfig, { strict: false });
  const missing = [
    ...config.getGlobalRequestGuards(),
    ...config.getGlobalRequestInterceptors(),
    ...config.getGlobalRequestPipes(),
    ...config.getGlobalRequestFilters(),
  ].filter((enhancer) => !provider.getEnhancersMetadata()?.includes(enhancer));

  for (const enhancer of missing) {
    if (!provider.isDependencyTreeStatic() || provider.isTransient) {
      provider.addEnhancerMetadata(enhancer);
    } else {
      warn?.(
        `The request-scoped global ${enhancer.metatype?.name} does not apply to the listeners of ` +
          `${String(provider.name)}. To apply it, make that provider request-scoped.`,
      );
    }
  }
}

/**
 * Resolves a request-scoped provider for each record. `@Inject(REQUEST)` gives the record or, for a
 * durable provider, the payload from the application's context strategy.
 */
function perRecord(
  provider: Provider,
  moduleRef: ModuleRef,
  wrap: (place: Omit<Parameters<HandlerContext["wrap"]>[0], "method">) => Called,
): Called {
  return async (message, record) => {
    const request = record as Record<string, unknown>;
    const contextId: ContextId = ContextIdFactory.getByRequest(request);
    const { payload } = contextId;
    const given = provider.isDependencyTreeDurable() ? payload : Object.assign(request, payload);
    moduleRef.registerRequestByContextId(given, contextId);
    const token = provider.token as string;
    const instance = await moduleRef.resolve<object>(token, contextId, { strict: false });
    return wrap({ instance, contextId, providerId: provider.id })(message, record);
  };
}
