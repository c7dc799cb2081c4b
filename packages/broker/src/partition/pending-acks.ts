import type { ErrorName } from "@naru/protocol";
import type { AppendResult } from "../log/log.ts";

type AckCallback = (error: ErrorName, result: AppendResult) => void;

/** The log offsets that determine whether an append can be acknowledged. */
interface DurableOffsets {
  readonly syncedEndOffset: number;
  readonly writtenEndOffset: number;
}

interface PendingAck {
  readonly baseOffset: number;
  /** One past the batch's last offset. */
  readonly endOffset: number;
  /** The offset up to which the log must be synced before the batch is acknowledged or readable. */
  readonly syncOffset: number;
  readonly result: AppendResult;
  readonly done: AckCallback;
}

/**
 * A partition's unacknowledged appends, oldest first. An acks=all append is acknowledged when the
 * high watermark has passed its last record and, with `naru.acks.all.flush=disk`, that record is
 * synced. The high watermark cannot pass the first append that is still waiting for a sync.
 */
export class PendingAcks {
  #waiting: PendingAck[] = [];

  add(result: AppendResult, syncOffset: number, done: AckCallback): void {
    const { firstOffset: baseOffset, lastOffset } = result;
    const ack = { baseOffset, endOffset: lastOffset + 1, syncOffset, result, done };

    // Search from the end, because a new append comes last unless it is a duplicate.
    const before = this.#waiting.findLastIndex((other) => other.baseOffset <= baseOffset);
    if (before === this.#waiting.length - 1) this.#waiting.push(ack);
    else this.#waiting.splice(before + 1, 0, ack);
  }

  /** Whether a written append still needs a sync. */
  needsSync({ syncedEndOffset, writtenEndOffset }: DurableOffsets): boolean {
    for (const { endOffset, syncOffset } of this.#waiting) {
      if (endOffset > writtenEndOffset) return false;
      if (syncOffset > syncedEndOffset) return true;
    }
    return false;
  }

  /** Returns the upper bound for the high watermark, given the synced and written offsets. */
  highWatermarkLimit({ syncedEndOffset, writtenEndOffset }: DurableOffsets): number {
    for (const { baseOffset, syncOffset } of this.#waiting) {
      if (syncOffset > syncedEndOffset) return Math.min(baseOffset, writtenEndOffset);
    }
    return writtenEndOffset;
  }

  /** Acknowledges the appends that are below the high watermark and sufficiently synced. */
  complete(highWatermark: number, syncedEndOffset: number): void {
    let count = 0;
    for (const { endOffset, syncOffset } of this.#waiting) {
      if (endOffset > highWatermark || syncOffset > syncedEndOffset) break;
      count += 1;
    }
    if (count === 0) return;

    for (const ack of this.#waiting.splice(0, count)) ack.done("NONE", ack.result);
  }

  /** Fails the append at `baseOffset`, whose write was rolled back. */
  fail(baseOffset: number, error: ErrorName): void {
    const failed = this.#waiting.filter((ack) => ack.baseOffset === baseOffset);
    this.#waiting = this.#waiting.filter((ack) => ack.baseOffset !== baseOffset);
    for (const ack of failed) ack.done(error, ack.result);
  }

  failAll(error: ErrorName): void {
    for (const ack of this.#waiting.splice(0)) ack.done(error, ack.result);
  }
}
