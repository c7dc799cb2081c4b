import type { ErrorName } from "@naru/protocol";

/** The reactions of a client to an error code, as they appear from outside. */
export const reactions = {
  retry: "Sends the request again.",
  refresh: "Looks up the leader, coordinator or controller, and then retries.",
  rejoin: "Joins the group again.",
  reset: "Applies `auto.offset.reset`.",
  ignore: "Continues without a retry or an error.",
  fail: "Throws from this call or loop. The client remains usable.",
  abort: "Throws, and the transaction must be aborted.",
  stop: "Throws from this call and all later calls.",
} as const;

export type Reaction = keyof typeof reactions;

/** The reaction to some error codes. A code belongs to the first row that matches it. */
export type ErrorRow = {
  readonly errors: readonly ErrorName[] | "other retriable" | "other";
  readonly java: Reaction;
} & (
  | { readonly naru?: undefined; readonly reason?: undefined }
  | { readonly naru: Reaction; readonly reason: string }
);

/** The reactions to the error codes in one field of a response. */
export interface ApiErrors {
  /** The classes of Apache Kafka's Java client that define the reactions. */
  readonly source: string;
  readonly rows: readonly ErrorRow[];
}

/** The export named `table` of each `*-table.ts` file. */
export interface ErrorTable<Name extends string = string> {
  readonly client: string;
  /** By API name, optionally followed by a qualifier, as in "Fetch (partition)". */
  readonly apis: Readonly<Record<Name, ApiErrors>>;
}
