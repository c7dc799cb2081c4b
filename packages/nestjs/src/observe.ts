import { isObservable, lastValueFrom, Observable } from "rxjs";

interface Observer {
  readonly onError: (error: unknown) => void;
  readonly onResult?: (result: unknown) => void;
}

/** Observes the outcome of a call, and keeps its form: a value, a promise or an Observable. */
export function observe(call: () => unknown, observer: Observer): unknown {
  const rethrow = (error: unknown): never => {
    observer.onError(error);
    throw error;
  };
  const observeResult = (result: unknown): unknown => {
    if (isPromise(result)) return result.then(observeResult, rethrow);
    if (isObservable(result)) return tapObservable(result, observer);

    observer.onResult?.(result);
    return result;
  };

  try {
    return observeResult(call());
  } catch (error) {
    return rethrow(error);
  }
}

/** Observes the last value or the error. RxJS 7.1, which Nest allows, does not export `tap`. */
export function tapObservable(
  source: Observable<unknown>,
  observer: Observer,
): Observable<unknown> {
  return new Observable((subscriber) => {
    let last: unknown;
    return source.subscribe({
      next(value) {
        last = value;
        subscriber.next(value);
      },
      error(error: unknown) {
        observer.onError(error);
        subscriber.error(error);
      },
      complete() {
        observer.onResult?.(last);
        subscriber.complete();
      },
    });
  });
}

/** The tag recognizes promises of another realm, as in Jest. */
function isPromise(value: unknown): value is Promise<unknown> {
  return Object.prototype.toString.call(value) === "[object Promise]";
}

/** Unwraps an Observable. One that completes without a value is not a failure. */
export async function resultOf(returned: unknown): Promise<unknown> {
  const result = await returned;
  return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
}
