import type { ConsumerRecord } from "@naru/client";

/** Turns a record into the bytes to print; throws when the record cannot be decoded. */
export type MessageFormatter = (record: ConsumerRecord) => Uint8Array;
