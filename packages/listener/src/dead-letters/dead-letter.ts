import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import type { Failure, RawRecord } from "../delivery/delivery.ts";
import { attemptOf } from "../retry-topics/retry-headers.ts";

/** Where a record stood when it failed first. */
export interface Origin {
  readonly topic: string;
  /** undefined, like all that follows, where no header tells. */
  readonly partition: number | undefined;
  readonly offset: number | undefined;
  /** The group whose listener gave it up. */
  readonly groupId: string | undefined;
}

/** A record that was given up, and what its headers tell of that. */
export class DeadLetter {
  /** As it stands among the dead letters: key, value and headers are bytes. */
  readonly record: RawRecord;
  #headers: DeadLetterHeaders | undefined;

  constructor(record: RawRecord) {
    this.record = record;
  }

  /** undefined where no header tells. */
  get origin(): Origin | undefined {
    return this.#read().origin;
  }

  /**
   * The last error. Its name is that of the class, `java.lang.IllegalStateException`: of the cause,
   * where a framework has wrapped it. undefined where no header tells.
   */
  get failure(): Failure | undefined {
    return this.#read().failure;
  }

  /** Whether it holds no record, and only tells where that is. */
  get isPlaceAlone(): boolean {
    const { key, value } = this.record;
    return key === null && value === null && this.#read().family.isPlaceAlone === true;
  }

  /** How often it was tried; undefined where no header tells, as without retry topics. */
  get tries(): number | undefined {
    const next = attemptOf(this.record);
    return next === 1 ? undefined : next - 1;
  }

  /** Whether its last error, or what had wrapped that, has this name, with or without a package. */
  hasError(name: string): boolean {
    return this.#read().errorNames.some((each) => each === name || simpleNameOf(each) === name);
  }

  #read(): DeadLetterHeaders {
    return (this.#headers ??= new DeadLetterHeaders(this.record.headers));
  }
}

/** `IllegalStateException` of `java.lang.IllegalStateException`. */
export function simpleNameOf(className: string): string {
  return className.slice(Math.max(className.lastIndexOf("."), className.lastIndexOf("$")) + 1);
}
