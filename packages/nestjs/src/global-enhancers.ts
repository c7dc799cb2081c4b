import type { Logger } from "@naru/client/parts";
import type { ApplicationConfig } from "@nestjs/core";

export interface GlobalEnhancerOptions {
  readonly inheritAppConfig?: boolean | undefined;
  readonly logger: Logger;
}

/** Nest's class that collects a handler's global, class and method enhancers of one kind. */
interface ContextCreator {
  getGlobalMetadata(...scope: unknown[]): unknown[];
}

/** `field` is the private member of `ExternalContextCreator` that has the `ContextCreator`. */
export const enhancerKinds = [
  { name: "guard", field: "guardsContextCreator", plural: "Guards" },
  { name: "interceptor", field: "interceptorsContextCreator", plural: "Interceptors" },
  { name: "pipe", field: "pipesContextCreator", plural: "Pipes" },
  { name: "exception filter", field: "filtersContextCreator", plural: "Filters" },
] as const satisfies readonly { name: string; field: string; plural: string }[];

type EnhancerKind = (typeof enhancerKinds)[number];
export type ContextCreators = Readonly<Record<EnhancerKind["field"], ContextCreator>>;

/** Throws if the application has a global enhancer, which may or may not be meant for records. */
export function requireNoGlobals(config: ApplicationConfig): void {
  const globals = enhancerKinds.flatMap(({ name, plural }) =>
    [
      ...config[`getGlobal${plural}`]().map((each) => each.constructor?.name),
      ...config[`getGlobalRequest${plural}`]().map((each) => each.metatype?.name),
    ].map((className) => `${name} ${className}`),
  );
  if (globals.length === 0) return;

  throw new Error(
    `KafkaModule cannot start its listeners, because inheritAppConfig is not set and the ` +
      `application has global enhancers: ${globals.join(", ")}. In KafkaModule.forRoot(), set ` +
      "inheritAppConfig: false if they are meant only for HTTP, or inheritAppConfig: true to apply " +
      "them to Kafka records too. With true, a filter or interceptor that turns an error into a " +
      "value commits the failed record.",
  );
}

/** Returns versions of Nest's context creators that omit globals unless they are inherited. */
export function listenerContextCreators(
  nest: ContextCreators,
  { inheritAppConfig }: GlobalEnhancerOptions,
  { hasScopedFilters }: { readonly hasScopedFilters: boolean },
): ContextCreators {
  const entries = enhancerKinds.map(({ field, plural }) => {
    const creator = nest[field];
    // Without a scope, Nest returns only singletons. With one, older versions also return filters
    // that were never constructed.
    const usesScope = plural !== "Filters" || hasScopedFilters;
    const getGlobalMetadata = (...scope: unknown[]): unknown[] =>
      inheritAppConfig === true ? creator.getGlobalMetadata(...(usesScope ? scope : [])) : [];
    return [field, Object.assign(Object.create(creator), { getGlobalMetadata })];
  });

  return Object.fromEntries(entries) as ContextCreators;
}
