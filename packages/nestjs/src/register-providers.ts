import type { KafkaListeners } from "@naru/listener";
import { isDecorated } from "@naru/listener/parts";
import type { Logger } from "@naru/client/parts";
import {
  ApplicationConfig,
  ContextIdFactory,
  DiscoveryService,
  ExternalContextCreator,
  LazyModuleLoader,
  type ContextId,
  ModuleRef,
  ModulesContainer,
} from "@nestjs/core";
import { listenerDeclarations } from "./decorated-methods.ts";
import { requireNoGlobals } from "./global-enhancers.ts";
import { HandlerContext, type AnyMethod, type HandlerOptions } from "./handler-context.ts";
import { watchScopedFactories } from "./scoped-factories.ts";
import { isStatic, ScopedGlobals, type Provider } from "./scoped-globals.ts";

/** Registers each provider and controller whose methods have `@KafkaListener`. */
export function registerProviders(
  listeners: KafkaListeners,
  moduleRef: ModuleRef,
  options: HandlerOptions,
): void {
  const creator = moduleRef.get(ExternalContextCreator, { strict: false });
  const globals = new ScopedGlobals(moduleRef, options);
  const providers = listenerProviders(moduleRef);
  if (providers.size > 0 && typeof options.inheritAppConfig !== "boolean")
    requireNoGlobals(moduleRef.get(ApplicationConfig, { strict: false }));

  for (const [instance, provider] of withoutAliases(providers)) {
    globals.addTo(provider);
    const context = new HandlerContext(creator, options, {
      hasScopedFilters: globals.hasFilters(provider),
    });
    listeners.register(instance, (name) => {
      const method = String(name);
      return isStatic(provider)
        ? context.wrap({ instance, method })
        : requestScopedHandler(provider, { moduleRef, globals }, (target) =>
            context.wrap({ ...target, method }),
          );
    });
  }

  watchScopedFactories(moduleRef.get(DiscoveryService, { strict: false }).getProviders(), {
    registered: [...providers.keys()],
    logger: options.logger,
  });
}

/** Fails the load of a lazy module with listeners, because Nest calls no lifecycle hooks for it. */
export function rejectLazyListeners(moduleRef: ModuleRef, logger: Logger): void {
  const loader = moduleRef.get(LazyModuleLoader, { strict: false });
  const load = loader.load.bind(loader);
  const registered = [...listenerProviders(moduleRef).keys()];
  const started = new Set(registered.map((each) => each.constructor));
  const checked = new WeakSet<ModuleRef>();

  loader.load = async (...args) => {
    const loaded = await load(...args);
    if (loaded === undefined || checked.has(loaded)) return loaded;

    const modules = modulesOf(loaded, moduleRef.get(ModulesContainer, { strict: false }));
    const names = [...listenerProviders(moduleRef)]
      .filter(([instance, { host }]) => modules.has(host) && !started.has(instance.constructor))
      .map(([, { name }]) => String(name));
    if (names.length > 0)
      throw new Error(
        `KafkaModule cannot start the listeners of ${names.join(", ")}, because their module is ` +
          "loaded lazily. Import that module at startup.",
      );

    checked.add(loaded);
    const providers = [...modules].flatMap((each) => [...each!.providers.values()]);
    watchScopedFactories(providers, { registered, logger });
    return loaded;
  };
}

/** Returns a loaded module, and the modules that it imports at any depth. */
function modulesOf(loaded: ModuleRef, container: ModulesContainer): Set<Provider["host"]> {
  const modules = new Set(
    container.values().filter((each) => each.getProviderByKey(ModuleRef)?.instance === loaded),
  );
  for (const { imports } of modules) for (const each of imports) modules.add(each);
  return modules;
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

/** Omits each scoped factory whose token only repeats the listeners of its subclasses. */
function withoutAliases(providers: Map<object, Provider>): Map<object, Provider> {
  const kept = new Map(providers);

  for (const [prototype, provider] of providers) {
    if (isStatic(provider) || !provider.isFactory) continue;

    // An alias injects its target, or has a listener that cannot be registered twice.
    const declarations = listenerDeclarations(prototype);
    const isExclusive = declarations.some(({ id, groupId }) => (id ?? groupId) !== undefined);
    const others = [...kept]
      .filter(([, { token }]) => isExclusive || provider.inject?.includes(token))
      .filter(([other]) => Object.prototype.isPrototypeOf.call(prototype, other))
      .flatMap(([other]) => listenerDeclarations(other));
    if (declarations.every((each) => others.includes(each))) kept.delete(prototype);
  }
  return kept;
}

/** A scoped factory has not run at startup, so only its token can name the class. */
function prototypeOf({ isFactory, isAlias, token, metatype }: Provider): unknown {
  const type = isFactory && !isAlias ? token : metatype;
  return typeof type === "function" ? type.prototype : undefined;
}

/**
 * Resolves a request-scoped provider for each record. `@Inject(REQUEST)` gives the record or, for a
 * durable provider, the payload from the application's context strategy.
 */
function requestScopedHandler(
  provider: Provider,
  { moduleRef, globals }: { moduleRef: ModuleRef; globals: ScopedGlobals },
  wrap: (target: Omit<Parameters<HandlerContext["wrap"]>[0], "method">) => AnyMethod,
): AnyMethod {
  return async (message, record) => {
    const request = record as Record<string, unknown>;
    const contextId: ContextId = ContextIdFactory.getByRequest(request);
    const { payload } = contextId;
    const contextPayload = provider.isDependencyTreeDurable()
      ? payload
      : Object.assign(request, payload);
    moduleRef.registerRequestByContextId(contextPayload, contextId);

    const token = provider.token as string;
    const instance = await moduleRef
      .resolve<object>(token, contextId, { strict: false })
      .catch(async (error: unknown) => {
        await globals.reportFailed(provider, contextId);
        throw error;
      });
    return wrap({ instance, contextId, providerId: provider.id })(message, record);
  };
}
