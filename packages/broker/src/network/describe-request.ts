import { errorByCode } from "@naru/protocol";
import type { AnyApi, RequestContext } from "./api.ts";
import { forEachErrorCode } from "./response-errors.ts";

/** Returns the log message for a completed request. It omits the body, which may hold secrets. */
export function describeRequest(
  { api, request }: { readonly api: AnyApi; readonly request: RequestContext },
  response: unknown,
  nowMs: number,
): string {
  const errors = new Set<string>();
  forEachErrorCode(api, response, (code) => errors.add(errorByCode(code)));
  return (
    `Completed ${api.name} v${request.apiVersion} in ${(nowMs - request.receivedMs).toFixed(2)} ms: ` +
    `errors=${[...errors].join() || "NONE"} bytes=${request.sizeBytes} ` +
    `correlationId=${request.correlationId} connection=${request.connectionId} ` +
    `principal=${JSON.stringify(request.principal)} clientId=${JSON.stringify(request.clientId)}`
  );
}
