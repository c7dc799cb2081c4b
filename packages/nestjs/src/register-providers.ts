import { isDecorated, type KafkaListeners } from "@naru/listener";
import {
  ApplicationConfig,
  ContextIdFactory,
  DiscoveryService,
  ExternalContextCreator,
  LazyModuleLoader,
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
  const context = new HandlerContext(
    moduleRef.get(ExternalContextCreator, { strict: false }),
    options,
  );

  for (const [instance, provider] of listenerProviders(moduleRef)) {
    if (options.inheritAppConfig !== false) addScopedGlobals(provider, moduleRef, options);
    listeners.register(instance, (name) => {
      const method = String(name);
      return isStatic(provider)
        ? context.wrap({ instance, method })
        : perRecord(provider, moduleRef, (place) => context.wrap({ ...place, method }));
    });
  }
}

/** Warns about the listeners of lazy modules, for which Nest calls no lifecycle hooks. */
export function watchLazyModules(moduleRef: ModuleRef, warn: (message: string) => void): void {
  const loader = moduleRef.get(LazyModuleLoader, { strict: false });
  const load = loader.load.bind(loader);
  const known = new Set(listenerProviders(moduleRef).keys());
  const checked = new WeakSet<ModuleRef>();

  loader.load = async (...args) => {
    const loaded = await load(...args);
    if (loaded === undefined || checked.has(loaded)) return loaded;
    checked.add(loaded);

    for (const [instance, { name }] of listenerProviders(moduleRef)) {
      if (known.has(instance)) continue;

      known.add(instance);
      warn(
        `KafkaModule does not start the listeners of ${String(name)}, because its module was loaded lazily. Import that module at startup.`,
      );
    }
    return loaded;
  };
}

/** Returns the providers with listeners, by their instance or, if they are scoped, prototype. */
function listenerProviders(moduleRef: ModuleRef): Map<object, Provider> {
  const discovery = moduleRef.get(DiscoveryService, { strict: false });
  const found = new Map<object, Provider>();

  for (const provider of [...discovery.getProviders(), ...discovery.getControllers()]) {
    const instance: unknown = isStatic(provider) ? provider.instance : prototypeOf(provider);
    // `useExisting` registers one instance under several tokens.
    if (typeof instance !== "object" || instance === null || found.has(instance)) continue;
    if (isDecorated(instance)) found.set(instance, provider);
  }
  return found;
}

function isStatic(provider: Provider): boolean {
  return provider.isDependencyTreeStatic() && !provider.isTransient;
}

/** A scoped factory has not run at startup, so only its token can name the class. */
function prototypeOf({ isFactory, isAlias, token, metatype }: Provider): unknown {
  const type = isFactory && !isAlias ? token : metatype;
  return typeof type === "function" ? type.prototype : undefined;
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
    if (!isStatic(provider)) {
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
