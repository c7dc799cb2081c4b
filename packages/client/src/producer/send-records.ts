import type { ProducerRecord } from "../records/producer-record.ts";
import type { RecordMetadata, SentRecords } from "../records/record-metadata.ts";
import type { Topic } from "../serdes/topic.ts";

/** Options of `Producer.send`. */
export interface SendOptions {
  /** Cancels records that are not in a batch yet. Has no effect on the others. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Maximum time to wait for the result. The call then rejects with a TimeoutError. Records that
   * are already in a batch are still sent, in which case `mayHaveBeenWritten` is true.
   */
  readonly timeoutMs?: number | undefined;
}

/** The argument of `send`: a record or an array of records. */
export type AnyRecords = ProducerRecord<string | Topic> | readonly ProducerRecord<string | Topic>[];

// TypeScript 7 reports only the error of the last overload that it tries, so that overload accepts
// both forms. As an earlier declaration, it is tried last without changing `Parameters` or
// `ReturnType`, which use the last overload that is declared.
//
// `None` accepts no further argument. TypeScript ignores type parameters when it compares
// overloads, so a function that has only the two overloads below is assignable to this type.
export interface SendRecords {
  <
    T extends string | Topic,
    const Each extends readonly (string | Topic)[],
    // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- see above
    None extends never = never,
  >(
    records:
      | ProducerRecord<T>
      | { readonly [Index in keyof Each]: ProducerRecord<Each[Index]> }
      | None,
    options?: SendOptions,
  ): Promise<RecordMetadata | SentRecords>;
}

/**
 * Sends a record or an array of records, and resolves when they are acknowledged according to
 * `acks`. An array settles after all its records have. If some fail, it rejects with a
 * PartialFailureError whose `failures` are by index. The other records remain written. Every
 * error is a `SendError`.
 */
export interface SendRecords {
  <T extends string | Topic>(
    record: ProducerRecord<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;
  <const T extends readonly (string | Topic)[]>(
    records: { readonly [Index in keyof T]: ProducerRecord<T[Index]> },
    options?: SendOptions,
  ): Promise<SentRecords>;
}
