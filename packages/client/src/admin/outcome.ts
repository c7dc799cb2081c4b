import { isError } from "@naru/runtime";
import { ProtocolError, errorByCode, type ErrorName } from "@naru/protocol";

import type { ItemError } from "./calls/item-results.ts";

/** The result for one resource in a multi-resource request. */
export interface Outcome {
  readonly name: string;
  readonly error: ErrorName;
  /** The broker's error message, or null if it sent none. */
  readonly message: string | null;
}

export function outcomeOf(name: string, errorCode: number, message: string | null): Outcome {
  return { name, error: errorByCode(errorCode), message };
}

/** Throws if the outcome is an error, using the broker's message when there is one. */
export function throwIfFailed(description: string, { error, message }: Outcome): void {
  if (error === "NONE") return;
  throw new ProtocolError(error, message ?? `${description}: the broker returned ${error}.`);
}

/** Converts per-item values and errors to outcomes. Rethrows errors that are not item errors. */
export function outcomesOf(names: readonly string[], results: readonly unknown[]): Outcome[] {
  return results.map((result, index) => {
    const name = names[index] ?? "";
    if (!isError(result)) return { name, error: "NONE", message: null };
    const { code, brokerMessage } = result as Error & Partial<ItemError>;
    if (code === undefined || brokerMessage === undefined) throw result;
    return { name, error: code, message: brokerMessage };
  });
}
