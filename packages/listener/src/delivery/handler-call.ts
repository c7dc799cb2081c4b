import type { Topic } from "@naru/client";
import { HandledRecord } from "../listener-record.ts";
import { Reject } from "../hold-and-reject.ts";
import type { Delivery, RawRecord } from "./delivery.ts";

/** A handler as the listener calls it; the types of `listen` say what it really gets. */
export type AnyHandler = (message: never, record: never) => unknown;

export interface HandlerCallOptions {
  readonly handler: AnyHandler;
  /** The topics that were given with serdes, by name. */
  readonly topics: ReadonlyMap<string, Topic>;
}

/** Calls the user's function once for a record. */
export class HandlerCall {
  readonly #options: HandlerCallOptions;
  readonly #handler: (message: unknown, record: HandledRecord) => unknown;

  constructor(options: HandlerCallOptions) {
    this.#options = options;
    this.#handler = options.handler as (message: unknown, record: HandledRecord) => unknown;
  }

  /** Throws what the handler throws, and a `Reject` where a serde refuses the value. */
  call(delivery: Delivery): unknown {
    const { record } = delivery;
    const topic = this.#options.topics.get(record.topic);
    const handled = new HandledRecord(delivery, record, topic);
    return topic === undefined
      ? this.#handler(record.value?.toString() ?? "", handled)
      : this.#decodeAndCall(handled);
  }

  async #decodeAndCall(handled: HandledRecord): Promise<unknown> {
    try {
      await handled.decode();
    } catch (error) {
      throw refused(handled, error);
    }
    return this.#handler(handled.value, handled);
  }
}

/** A serde has refused the value: no further try can help. */
export function refused(
  record: Pick<RawRecord, "topic" | "partition" | "offset">,
  cause: unknown,
): Reject {
  const { topic, partition, offset } = record;
  const place = `${topic}-${partition} at offset ${offset}`;
  return new Reject(`${place}: the value cannot be read. ${String(cause)}`, { cause });
}
