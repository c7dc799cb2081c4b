import type { AnyApi } from "./api.ts";

/** Calls `found` with each error code in a response, including those of nested results. */
export function forEachErrorCode(
  api: AnyApi,
  response: unknown,
  found: (code: number) => void,
): void {
  if (response !== undefined && api.hasErrors?.(response) !== false) search(response, found);
}

function search(value: unknown, found: (code: number) => void): void {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return;
  if (Array.isArray(value)) {
    for (const item of value) search(item, found);
    return;
  }
  for (const key in value) {
    const field = (value as Record<string, unknown>)[key];
    if (key !== "errorCode" && key !== "partitionErrorCode") search(field, found);
    else if (typeof field === "number" && field !== 0) found(field);
  }
}
