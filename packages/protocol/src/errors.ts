import type { ErrorDefinition } from "./errors-definition.ts";
import { groupErrors } from "./errors-of-groups.ts";
import { partitionErrors } from "./errors-of-partitions.ts";
import { clusterErrors } from "./errors-of-the-cluster.ts";
import { transactionErrors } from "./errors-of-transactions.ts";

export type { ErrorDefinition } from "./errors-definition.ts";

/** All protocol errors. `docs/reference/errors.md` is generated from this table. */
export const errors = {
  ...clusterErrors,
  ...partitionErrors,
  ...groupErrors,
  ...transactionErrors,
} as const satisfies Record<string, ErrorDefinition>;

/** The name of a protocol error, as in Kafka. Later releases may add members. */
export type ErrorName = keyof typeof errors;

/** A protocol error with its message, which is null if Kafka sends none. */
export interface ApiError {
  readonly error: ErrorName;
  readonly message: string | null;
}
/** The numeric code of a protocol error. */
export type ErrorCode = (typeof errors)[ErrorName]["code"];

const namesByCode = new Map<number, ErrorName>(
  (Object.keys(errors) as ErrorName[]).map((name) => [errors[name].code, name]),
);

/** Returns the numeric code for an error name. */
export function codeOf(name: ErrorName): ErrorCode {
  return errors[name].code;
}

/** Returns the name for an error code, or UNKNOWN_SERVER_ERROR if the code is unknown. */
export function errorByCode(code: number): ErrorName {
  return namesByCode.get(code) ?? "UNKNOWN_SERVER_ERROR";
}

/** Whether the same request may succeed later. */
export function isRetriable(name: ErrorName): boolean {
  return errors[name].retriable;
}
