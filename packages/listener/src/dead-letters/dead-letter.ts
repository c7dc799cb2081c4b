import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import type { Failure, RawRecord } from "../delivery/delivery.ts";
import { attemptOf } from "../retry-topics/retry-headers.ts";

/** The location of a record when it first failed. */
export interface Origin {
  readonly topic: string;
  /** Undefined if the header is missing, as are the fields below. */
  readonly partition: number | undefined;
  readonly offset: number | undefined;
  /** The group whose listener dead-lettered the record. */
  readonly groupId: string | undefined;
}

/** A record in a dead-letter topic, with the failure details from its headers. */
export class DeadLetter {
  /** The record in the dead-letter topic. The key, value and headers are bytes. */
  readonly record: RawRecord;
  #headers: DeadLetterHeaders | undefined;
  #origin: Origin | undefined;

  constructor(record: RawRecord) {
    this.record = record;
  }

  /** The original location, or undefined if the headers are missing. */
  get origin(): Origin | undefined {
    return (this.#origin ??= this.#parsedHeaders().origin);
  }

  /**
   * The last error, or undefined if the headers are missing. Its name is a class name such as
   * `java.lang.IllegalStateException`. If a framework wrapped the error, this is the cause's class.
   */
  get failure(): Failure | undefined {
    return this.#parsedHeaders().failure;
  }

  /** Whether the dead letter has only the location of the original record, without its content. */
  get isPlaceAlone(): boolean {
    // The family comes first, because reading the key and value copies them.
    if (this.#parsedHeaders().family.isPlaceAlone !== true) return false;
    return this.record.key === null && this.record.value === null;
  }

  /** The number of attempts, or undefined if the header is missing, as without retry topics. */
  get tries(): number | undefined {
    const nextAttempt = attemptOf(this.record);
    return nextAttempt === 1 ? undefined : nextAttempt - 1;
  }

  /** Returns whether the last error or its wrapper has this name, with or without a package. */
  hasError(name: string): boolean {
    return this.#parsedHeaders().errorNames.some(
      (each) => each === name || simpleNameOf(each) === name,
    );
  }

  #parsedHeaders(): DeadLetterHeaders {
    return (this.#headers ??= new DeadLetterHeaders(this.record.headers));
  }
}

/** Returns the simple class name: `IllegalStateException` for `java.lang.IllegalStateException`. */
export function simpleNameOf(className: string): string {
  return className.slice(Math.max(className.lastIndexOf("."), className.lastIndexOf("$")) + 1);
}
