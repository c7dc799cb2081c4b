import { advise, type WarningOwner } from "@naru/client/parts";
import { of } from "rxjs";
import { describeError } from "./describe-error.ts";
import { observe, resultOf } from "./observe.ts";

/** Nest's class that runs a handler inside its interceptors. `next` runs the pipes and method. */
export interface InterceptorsConsumer {
  intercept(
    interceptors: unknown[],
    args: unknown[],
    instance: object,
    method: { readonly name: string },
    next: () => unknown,
    type: string,
  ): Promise<unknown>;
}

/** Warns once for each method whose last call for a record fails while its interceptors succeed. */
export function watchSuppressedErrors(
  nest: InterceptorsConsumer,
  owner: WarningOwner,
): InterceptorsConsumer {
  const warnOnce = (name: string, error: unknown): void => {
    advise(
      owner,
      "NARU_NEST_ERROR_SUPPRESSED",
      `An interceptor suppressed an error of ${name}, so a failed Kafka record is committed ` +
        "without a retry or a dead letter. To retry such records, rethrow the error. " +
        `This is logged once. Cause: ${describeError(error)}`,
      { subject: name },
    );
  };

  return {
    intercept(interceptors, args, instance, method, next, type) {
      const run = (handler: () => unknown): Promise<unknown> =>
        nest.intercept(interceptors, args, instance, method, handler, type);
      if (interceptors.length === 0) return run(next);

      const report = (error: unknown): void =>
        warnOnce(`${instance.constructor.name}.${method.name}`, error);
      return runWatched({ run, next, report });
    },
  };
}

interface WatchedRun {
  readonly run: (handler: () => unknown) => Promise<unknown>;
  readonly next: () => unknown;
  readonly report: (error: unknown) => void;
}

async function runWatched({ run, next, report }: WatchedRun): Promise<unknown> {
  let lastFailure: Promise<unknown> | undefined;
  const handler = (): unknown => {
    let onError!: (error: unknown) => void;
    lastFailure = new Promise((resolve) => {
      onError = resolve;
    });
    return observe(next, { onError });
  };

  const result = await resultOf(run(handler));

  // After an interceptor's timeout, the handler is still running and can fail later.
  void lastFailure?.then(report).catch(() => {});

  // Nest unwraps one Observable, and the result may itself be one.
  return of(result);
}
