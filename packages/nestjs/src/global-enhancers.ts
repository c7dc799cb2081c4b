import type { CallHandler } from "@nestjs/common";
import { observe, tapped } from "./observe.ts";

export interface GlobalEnhancerOptions {
  readonly inheritAppConfig?: boolean | undefined;
  readonly warn?: (message: string) => void;
}

/** Nest's class that collects a handler's global, class and method enhancers of one kind. */
interface ContextCreator {
  getGlobalMetadata(...scope: unknown[]): unknown[];
}

type Method = (...args: unknown[]) => unknown;
/** Wraps an enhancer's method, and calls `report` when the enhancer itself fails a record. */
type Watch = (method: Method, report: () => void) => Method;

/** `field` is the private member of `ExternalContextCreator` that has the `ContextCreator`. */
const kinds = [
  { name: "guard", field: "guardsContextCreator", method: "canActivate", watch: watchGuard },
  {
    name: "interceptor",
    field: "interceptorsContextCreator",
    method: "intercept",
    watch: watchInterceptor,
  },
  { name: "pipe", field: "pipesContextCreator", method: "transform", watch: watchPipe },
  { name: "exception filter", field: "filtersContextCreator", method: "catch", watch: watchFilter },
] as const satisfies readonly { name: string; field: string; method: string; watch: Watch }[];

type Kind = (typeof kinds)[number];
export type ContextCreators = Readonly<Record<Kind["field"], ContextCreator>>;

/**
 * Returns replacements for Nest's context creators. They omit the global enhancers, or log a
 * warning the first time that each one fails a record. Errors are not changed, because retry
 * rules and exception filters match on them.
 */
export function listenerContextCreators(
  nest: ContextCreators,
  { inheritAppConfig = true, warn }: GlobalEnhancerOptions,
): ContextCreators {
  const logged = new Set<string>();
  const warnOnce = (message: string): void => {
    if (!logged.has(message)) warn?.(message);
    logged.add(message);
  };

  const entries = kinds.map((kind) => {
    const creator = nest[kind.field];
    const getGlobalMetadata = (...scope: unknown[]): unknown[] =>
      inheritAppConfig
        ? creator.getGlobalMetadata(...scope).map((each) => watched(each, kind, warnOnce))
        : [];
    return [kind.field, Object.assign(Object.create(creator), { getGlobalMetadata })];
  });
  return Object.fromEntries(entries) as ContextCreators;
}

/** The result inherits from the enhancer, so that Nest still finds its class and `@Catch()`. */
function watched(enhancer: unknown, kind: Kind, warn: (message: string) => void): unknown {
  if (typeof enhancer !== "object" || enhancer === null) return enhancer;
  const methods = enhancer as Record<Kind["method"], Method>;
  if (typeof methods[kind.method] !== "function") return enhancer;

  const report = (): void =>
    warn(
      `The global ${kind.name} ${enhancer.constructor?.name} failed a Kafka record. If it is ` +
        "meant only for HTTP, set inheritAppConfig: false in KafkaModule.forRoot(), so that " +
        "listeners skip global guards, interceptors, pipes and filters.",
    );
  const value = kind.watch((...args) => methods[kind.method](...args), report);
  return Object.create(enhancer, { [kind.method]: { value } });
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
      tapped((next as CallHandler).handle(), { onError: () => (hasHandlerFailed = true) });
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
    const onError = (error: unknown): void => {
      if (error !== caught) report();
    };
    return observe(() => filter(caught, host), { onError });
  };
}
