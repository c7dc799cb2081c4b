import type { ApiCall } from "@naru/connection";
import { isError } from "@naru/runtime";

/**
 * Returns the result of a request, or of `fallback` if the broker is too old for the request. The
 * choice is never cached, because brokers differ during an upgrade. A connection rejects an
 * unsupported request without sending it, so the first attempt costs no round trip.
 */
export async function withFallback<T>(
  result: Promise<T>,
  fallback: (error: Error) => T | Promise<T>,
): Promise<T> {
  try {
    return await result;
  } catch (error) {
    if (isError(error) && "code" in error && error.code === "UNSUPPORTED_VERSION")
      return fallback(error);
    throw error;
  }
}

/** Restricts a call to `minVersion` and later, for a request that older versions would misread. */
export function fromVersion<Request, Response>(
  call: ApiCall<Request, Response>,
  minVersion: number,
): ApiCall<Request, Response> {
  return minVersion > call.api.minVersion ? { ...call, api: { ...call.api, minVersion } } : call;
}
