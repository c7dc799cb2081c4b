import type { PartialFailureError, ProducerRecord } from "@naru/client";
import { isTooLarge } from "@naru/client/parts";
import { toError } from "@naru/runtime";
import type { ForwardingProducer } from "../attempts/forwarding-producer.ts";
import type { RawRecord } from "../delivery/delivery.ts";
import type { RedrivePace } from "./redrive-pace.ts";
import type { BatchFailure } from "./settle.ts";

/** Builds the record to send for a dead letter. It is due at the time of the call. */
export type CopyOf = (record: RawRecord) => Promise<ProducerRecord>;

interface SentBatch {
  readonly copies: readonly ProducerRecord[];
  readonly failures: Iterable<readonly [index: number, error: unknown]>;
}

export async function sendAtOnce(
  producer: ForwardingProducer,
  records: readonly RawRecord[],
  copyOf: CopyOf,
): Promise<SentBatch> {
  const copies = await Promise.all(records.map(copyOf));
  const failures = await producer
    .producer()
    .send(copies)
    .then(
      () => [],
      (error: unknown) => (error as Partial<PartialFailureError>).failures ?? [[0, error] as const],
    );
  return { copies, failures };
}

/** Sends each record in its turn. After an abort, the remaining records have no copy. */
export async function sendPaced(
  producer: ForwardingProducer,
  records: readonly RawRecord[],
  copyOf: CopyOf,
  pace: RedrivePace,
): Promise<SentBatch> {
  const copies: ProducerRecord[] = [];
  const failures = new Map<number, unknown>();
  const sends: Promise<unknown>[] = [];
  for (const [index, record] of records.entries()) {
    if (!(await pace.waitForTurn())) break;
    const copy = await copyOf(record);
    copies.push(copy);
    // Waiting for each acknowledgement would limit the rate to one record per round trip.
    const sending = producer.producer().send(copy);
    sends.push(sending.catch((error: unknown) => failures.set(index, error)));
  }

  await Promise.all(sends);
  return { copies, failures };
}

/**
 * Compresses and resends the copies that were too large. Returns the first remaining failure with
 * its offset, since it may recur on every run.
 */
export async function resendTooLarge(
  producer: ForwardingProducer,
  records: readonly RawRecord[],
  { copies, failures }: SentBatch,
): Promise<BatchFailure | undefined> {
  for (const [index, failure] of [...failures].sort(([a], [b]) => a - b)) {
    try {
      if (!isTooLarge(failure)) throw failure;
      const record = copies[index]!;
      await producer.send([
        { record, compression: "gzip" },
        { record, compression: "zstd" },
      ]);
    } catch (error) {
      const cause = toError(error);
      const { topic, partition, offset } = records[index]!;
      const location = `${topic}-${partition} at offset ${offset}`;
      return { index, error: new Error(`${location} was not sent: ${cause.message}`, { cause }) };
    }
  }

  return undefined;
}
