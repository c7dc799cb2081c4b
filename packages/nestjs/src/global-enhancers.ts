import { advise, type Logger, type WarningOwner } from "@naru/client/parts";
import type { CallHandler } from "@nestjs/common";
import { observe, tapObservable } from "./observe.ts";

export interface GlobalEnhancerOptions {
  readonly inheritAppConfig?: boolean | undefined;
  readonly logger: Logger;
}

/** Nest's class that collects a handler's global, class and method enhancers of one kind. */
interface ContextCreator {
  getGlobalMetadata(...scope: unknown[]): unknown[];
}

type Method = (...args: unknown[]) => unknown;
/** Wraps an enhancer's method, and calls `report` when the enhancer itself fails a record. */
type FailureWatcher = (method: Method, report: () => void) => Method;

/** `field` is the private member of `ExternalContextCreator` that has the `ContextCreator`. */
const enhancerKinds = [
  { name: "guard", field: "guardsContextCreator", method: "canActivate", watch: watchGuard },
  {
    name: "interceptor",
    field: "interceptorsContextCreator",
    method: "intercept",
    watch: watchInterceptor,
  },
  { name: "pipe", field: "pipesContextCreator", method: "transform", watch: watchPipe },
  { name: "exception filter", field: "filtersContextCreator", method: "catch", watch: watchFilter },
] as const satisfies readonly {
  name: string;
  field: string;
  method: string;
  watch: FailureWatcher;
}[];

type EnhancerKind = (typeof enhancerKinds)[number];
export type ContextCreators = Readonly<Record<EnhancerKind["field"], ContextCreator>>;

/** The `ArgumentsHost` of each call whose error was passed to a global filter. */
export const globallyFiltered = new WeakSet<object>();

/**
 * Returns replacements for Nest's context creators. They omit the global enhancers, or log a
 * warning the first time that each one fails a record. Errors are not changed, because retry
 * rules and exception filters match on them.
 */
export function listenerContextCreators(
  nest: ContextCreators,
  options: GlobalEnhancerOptions,
  { hasScopedFilters }: { readonly hasScopedFilters: boolean },
): ContextCreators {
  const entries = enhancerKinds.map((kind) => {
    const creator = nest[kind.field];
    // Without a scope, Nest returns only singletons. With one, older versions also return filters
    // that were never constructed.
    const usesScope = kind.method !== "catch" || hasScopedFilters;
    const getGlobalMetadata = (...scope: unknown[]): unknown[] =>
      options.inheritAppConfig === false
        ? []
        : creator
            .getGlobalMetadata(...(usesScope ? scope : []))
            .map((each) => wrapEnhancer(each, kind, options));
    return [kind.field, Object.assign(Object.create(creator), { getGlobalMetadata })];
  });

  return Object.fromEntries(entries) as ContextCreators;
}

/** The result inherits from the enhancer, so that Nest still finds its class and `@Catch()`. */
function wrapEnhancer(enhancer: unknown, kind: EnhancerKind, owner: WarningOwner): unknown {
  if (typeof enhancer !== "object" || enhancer === null) return enhancer;
  const methods = enhancer as Record<EnhancerKind["method"], Method>;
  if (typeof methods[kind.method] !== "function") return enhancer;

  const report = (): void =>
    warnOfFailedGlobal(owner, `${kind.name} ${enhancer.constructor?.name}`);
  const value = kind.watch((...args) => methods[kind.method](...args), report);
  return Object.create(enhancer, { [kind.method]: { value } });
}

/** Warns that a global enhancer, described as in "guard AuthGuard", failed a record. */
function warnOfFailedGlobal(owner: WarningOwner, subject: string): void {
  advise(
    owner,
    "NARU_NEST_GLOBAL_ENHANCER_FAILED",
    `The global ${subject} failed a Kafka record. If it is meant only for HTTP, set ` +
      "inheritAppConfig: false in KafkaModule.forRoot(), so that listeners skip global guards, " +
      "interceptors, pipes and filters.",
    { subject },
  );
}

function watchGuard(canActivate: Method, report: () => void): Method {
  const onResult = (isAllowed: unknown): void => {
    if (!isAllowed) report();
  };
  return (...args) => observe(() => canActivate(...args), { onError: report, onResult });
}

function watchInterceptor(intercept: Method, report: () => void): Method {
  return (context, next) => {
    let hasHandlerFailed = false;
    const handle = (): unknown =>
      tapObservable((next as CallHandler).handle(), { onError: () => (hasHandlerFailed = true) });
    const onError = (): void => {
      if (!hasHandlerFailed) report();
    };

    return observe(() => intercept(context, { handle }), { onError });
  };
}

function watchPipe(transform: Method, report: () => void): Method {
  return (...args) => observe(() => transform(...args), { onError: report });
}

function watchFilter(filter: Method, report: () => void): Method {
  return (caught, host) => {
    globallyFiltered.add(host as object);
    const onError = (error: unknown): void => {
      if (error !== caught) report();
    };
    return observe(() => filter(caught, host), { onError });
  };
}
