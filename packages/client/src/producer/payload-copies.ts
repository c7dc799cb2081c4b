import type { RecordToWrite } from "@naru/protocol";
import type { Payload } from "../records/payload.ts";

/** Copies the bytes of waiting records, because the application may reuse them after `send`. */
export class PayloadCopies {
  /** The last copy of each field, so that sending one buffer many times needs one copy. */
  readonly #last: Partial<Record<"key" | "value" | "header", Buffer>> = {};

  /** Replaces the record's buffers with copies. */
  detach(record: RecordToWrite): void {
    Object.assign(record, {
      key: this.#copyOf("key", record.key),
      value: this.#copyOf("value", record.value),
      headers: record.headers?.map(({ key, value }) => ({
        key,
        value: this.#copyOf("header", value),
      })),
    });
  }

  #copyOf(field: "key" | "value" | "header", payload: Payload | null): Payload | null {
    if (payload === null || typeof payload === "string") return payload;

    const last = this.#last[field];
    return last?.equals(payload) === true ? last : (this.#last[field] = Buffer.from(payload));
  }
}
