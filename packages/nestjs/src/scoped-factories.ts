import type { Logger } from "@naru/client/parts";
import { INQUIRER, REQUEST } from "@nestjs/core";
import { listenerDeclarations } from "./decorated-methods.ts";
import { declaredMethods } from "./listener-decorator.ts";
import { isStatic, type Provider } from "./scoped-globals.ts";

const REMEDY = "use the listener's class as the factory's token.";

/**
 * Makes a scoped factory fail if it creates a listener that was not started. Calling a factory
 * without a request could have side effects, so its class is unknown until the application does.
 */
export function watchScopedFactories(
  providers: readonly Provider[],
  { registered, logger }: { readonly registered: readonly object[]; readonly logger: Logger },
): void {
  const unregistered = new Map(declaredMethods);
  for (const each of registered.flatMap(listenerDeclarations)) unregistered.delete(each);

  const factories = providers.filter(isScopedFactory);
  if (unregistered.size === 0 || factories.length === 0) return;

  logger.info(
    `KafkaModule found no provider for these listeners, and does not start them: ` +
      `${[...unregistered.values()].join(", ")}. If a scoped factory creates one, ${REMEDY}`,
  );

  for (const factory of factories) {
    observeResults(factory, (result) => {
      for (const declaration of listenerDeclarations(Object.getPrototypeOf(result ?? {}))) {
        const method = unregistered.get(declaration);
        if (method === undefined) continue;

        throw new Error(
          `KafkaModule cannot start the listener ${method}, because the scoped factory ` +
            `${String(factory.name)} creates it. To start it, ${REMEDY}`,
        );
      }
    });
  }
}

function isScopedFactory(provider: Provider): boolean {
  const { isFactory, isAlias, token } = provider;
  return isFactory && !isAlias && !isStatic(provider) && token !== REQUEST && token !== INQUIRER;
}

function observeResults(factory: Provider, onResult: (result: unknown) => void): void {
  factory.metatype = new Proxy(factory.metatype!, {
    async apply(...call) {
      const result: unknown = await Reflect.apply(...call);
      onResult(result);
      return result;
    },
  });
}
