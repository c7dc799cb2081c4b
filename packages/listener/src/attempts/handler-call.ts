import type { Topic } from "@naru/client";
import { isMarkedRetriable } from "@naru/runtime";
import type { RawRecord } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { WorkItem } from "../delivery/work-item.ts";
import { isHold, Reject, SerdeUnavailableError } from "../hold-and-reject.ts";
import { HandledRecord } from "./handled-record.ts";

/** A handler with its types erased. The signature of `listen` defines the actual types. */
export type AnyHandler = (message: never, record: never) => unknown;

export interface HandlerCallOptions {
  readonly handler: AnyHandler;
  /** The topics that were given with serdes, by name. */
  readonly topics: ReadonlyMap<string, Topic>;
}

/**
 * Returns a call of the user's function for one record. The call throws what the handler throws,
 * or the `serdeFailure` of a value that cannot be read.
 */
export function createHandlerCall(options: HandlerCallOptions): (work: WorkItem) => unknown {
  const handler = options.handler as (message: unknown, record: HandledRecord) => unknown;

  const callTyped = (handled: HandledRecord, transaction: WorkItem["transaction"]): unknown => {
    transaction?.attachTo(handled);
    return handler(handled.value, handled);
  };

  return (work) => {
    const { record, transaction } = work;
    const topic = options.topics.get(work.sourceTopic);
    if (topic === undefined) {
      const handled = new HandledRecord(work, record);
      transaction?.attachTo(handled);
      return handler(record.value?.toString() ?? "", handled);
    }

    const handled = deserialize(work, record, topic);
    if (handled instanceof Promise) return handled.then((each) => callTyped(each, transaction));
    return callTyped(handled, transaction);
  };
}

/** Like `HandledRecord.of`, but fails with the `serdeFailure`. */
function deserialize(
  work: WorkItem,
  record: RawRecord,
  topic: Topic,
): HandledRecord | Promise<HandledRecord> {
  try {
    const handled = HandledRecord.of(work, record, topic);
    if (!(handled instanceof Promise)) return handled;
    return handled.catch((error: unknown) => Promise.reject(serdeFailure(record, error)));
  } catch (error) {
    throw serdeFailure(record, error);
  }
}

/** Returns the failure for a serde's error: a `Reject`, unless the serde has asked for a retry. */
export function serdeFailure(
  record: Pick<RawRecord, "topic" | "partition" | "offset">,
  cause: unknown,
): Error {
  const { topic, partition, offset } = record;
  const { name, message } = failureOf(cause);
  const text =
    `${topic}-${partition} at offset ${offset}: the value cannot be deserialized. ` +
    `${name}: ${message}`;
  const isTemporary = isMarkedRetriable(cause) || isHold(cause);
  return isTemporary ? new SerdeUnavailableError(text, { cause }) : new Reject(text, { cause });
}
