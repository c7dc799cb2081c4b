import type { AnyApi } from "./api.ts";

/** Calls `onErrorCode` with each error code in a response, including those of nested results. */
export function forEachErrorCode(
  api: AnyApi,
  response: unknown,
  onErrorCode: (code: number) => void,
): void {
  if (response !== undefined && api.hasErrors?.(response) !== false) search(response, onErrorCode);
}

function search(value: unknown, onErrorCode: (code: number) => void): void {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return;
  if (Array.isArray(value)) {
    for (const item of value) search(item, onErrorCode);
    return;
  }
  for (const key in value) {
    const field = (value as Record<string, unknown>)[key];
    if (key !== "errorCode" && key !== "partitionErrorCode") search(field, onErrorCode);
    else if (typeof field === "number" && field !== 0) onErrorCode(field);
  }
}
