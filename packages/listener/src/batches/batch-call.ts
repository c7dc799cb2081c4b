import type { Topic } from "@naru/client";
import { recordsOf, singlesOf, type Delivery } from "../delivery/delivery.ts";
import type { FailedRecord } from "../delivery/failed-records.ts";
import { serdeFailure, type HandlerCallOptions } from "../delivery/handler-call.ts";
import { isSerdeUnavailable } from "../hold-and-reject.ts";
import { HandledRecord } from "../delivery/handled-record.ts";
import { HandledBatch } from "./handled-batch.ts";
import type { ListenerBatch } from "./listener-batch.ts";

type AnyBatchHandler = (messages: readonly unknown[], batch: ListenerBatch) => unknown;

/** Calls the user's function once for all records of a batch. */
export class BatchCall {
  readonly #topics: ReadonlyMap<string, Topic>;
  readonly #handler: AnyBatchHandler;

  constructor({ handler, topics }: HandlerCallOptions) {
    this.#topics = topics;
    this.#handler = handler as unknown as AnyBatchHandler;
  }

  /**
   * Resolves to the records that the handler marked as failed and the records that could not be
   * deserialized, which are not passed to the handler. Rethrows the handler's error.
   */
  async call(delivery: Delivery): Promise<readonly FailedRecord[]> {
    const topic = this.#topics.get(delivery.record.topic);
    const refusals: { readonly offset: number; readonly thrown: unknown }[] = [];
    const messages: unknown[] = [];
    const records: HandledRecord[] = [];
    for (const raw of recordsOf(delivery)) {
      try {
        const record =
          topic === undefined
            ? new HandledRecord(delivery, raw)
            : await HandledRecord.of(delivery, raw, topic);
        messages.push(topic === undefined ? (raw.value?.toString() ?? "") : record.value);
        records.push(record);
      } catch (error) {
        const thrown = serdeFailure(raw, error);
        // The whole batch is retried, so that later records do not overtake this one.
        if (isSerdeUnavailable(thrown)) throw thrown;
        refusals.push({ offset: raw.offset, thrown });
      }
    }
    const batch = new HandledBatch(delivery, records);
    if (messages.length > 0) await this.#handler(messages, batch);
    batch.end();
    const failures = Array.from(batch.failures, ([index, thrown]) => {
      return { offset: records[index]!.offset, thrown };
    });
    return failedIn(delivery, [...refusals, ...failures]);
  }
}

function failedIn(
  delivery: Delivery,
  failures: readonly { readonly offset: number; readonly thrown: unknown }[],
): readonly FailedRecord[] {
  if (failures.length === 0) return [];
  const thrown = new Map(failures.map((each) => [each.offset, each.thrown]));
  return singlesOf(delivery)
    .filter(({ record }) => thrown.has(record.offset))
    .map((single) => ({ delivery: single, thrown: thrown.get(single.record.offset) }));
}
