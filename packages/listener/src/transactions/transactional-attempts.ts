import type { Kafka, RecordMetadata } from "@naru/client";
import { messageOf } from "@naru/runtime";
import { hasCode } from "../delivery/copy-writer.ts";
import { recordsOf, type Copy, type Delivery } from "../delivery/delivery.ts";
import {
  allFailed,
  failuresOf,
  whatIsLeft,
  type FailedRecord,
  type RecordsCall,
} from "../delivery/failed-records.ts";
import type { PartitionWork } from "../delivery/partition-work.ts";
import { isCopy, type FailurePolicy } from "../delivery/tries.ts";
import type { Outcome, Process, Verdict } from "../delivery/work-queue.ts";
import type { HandlerTransaction } from "./handler-transaction.ts";
import type { ListenerTransactions } from "./listener-transactions.ts";

export interface TransactionalTriesOptions {
  readonly kafka: Kafka;
  readonly call: RecordsCall;
  readonly policy: FailurePolicy;
  readonly transactions: ListenerTransactions;
}

/** Before records come again whose transaction was aborted, doubling each time. */
const AGAIN_AFTER_MS = 50;
const AGAIN_AFTER_MS_MAX = 5_000;

/** What is worked on, and the partition whose offset is committed with it. */
interface InWork {
  readonly delivery: Delivery;
  readonly work: PartitionWork;
}

/** A record that has failed, and what comes of it; nothing but "done" is decided for good. */
interface Judged {
  readonly delivery: Delivery;
  readonly verdict: Verdict;
}

/**
 * Works on deliveries in transactions:
 *
 *   1. What the handler sends is committed with the offset of what it was called with. Records of a
 *      batch that it has failed are not part of that offset.
 *   2. When all has failed, the transaction is aborted.
 *   3. What was decided about failed records (a copy for the next topic, or that they are skipped)
 *      is committed with their offset, in a transaction of its own.
 *
 * A transaction may be aborted through no fault of the handler: its records come again, and the try
 * does not count.
 */
export class TransactionalTries {
  readonly #options: TransactionalTriesOptions;
  #abortedInRow = 0;

  constructor(options: TransactionalTriesOptions) {
    this.#options = options;
  }

  readonly process: Process = async (delivery, work) => {
    const inWork = { delivery, work };
    if (delivery.fate !== undefined) return this.#settle(inWork, [{ delivery, verdict: "done" }]);
    delivery.beginTry();
    let failed: readonly FailedRecord[];
    try {
      failed = await this.#call(inWork);
    } catch (error) {
      delivery.attempt -= 1;
      return this.#again(error);
    }
    return this.#settle(inWork, await Promise.all(failed.map((each) => this.#judge(each))));
  };

  /** Resolves to what has failed; all else is committed. Rejects when all comes again. */
  async #call(inWork: InWork): Promise<readonly FailedRecord[]> {
    const { call, transactions } = this.#options;
    const { delivery } = inWork;
    await using transaction = await transactions.begin();
    const failed = await transaction.run(() => failuresOf(call, delivery));
    if (failed.length === recordsOf(delivery).length) {
      if (transaction.trouble !== undefined) throw transaction.trouble;
      return failed;
    }
    try {
      const left = failed.map((each) => each.delivery);
      await this.#commit(transaction, inWork, left);
      return failed;
    } catch (error) {
      if (transaction.failure === undefined) throw error;
      return allFailed(delivery, transaction.failure);
    }
  }

  async #judge({ delivery, thrown }: FailedRecord): Promise<Judged> {
    const fate = await this.#options.policy.failed(delivery, thrown);
    if (fate !== "done" && !isCopy(fate)) return { delivery, verdict: fate };
    delivery.fate = fate;
    return { delivery, verdict: "done" };
  }

  /** Commits what was decided; the rest is tried again. */
  async #settle(inWork: InWork, judged: readonly Judged[]): Promise<Outcome> {
    const decided = judged.filter(({ verdict }) => verdict === "done");
    const left = judged.filter(({ verdict }) => verdict !== "done");
    if (decided.length > 0) {
      try {
        await this.#sendOn(inWork, { decided, left });
      } catch (error) {
        const verdict = this.#again(error);
        return whatIsLeft(
          inWork.delivery,
          judged.map(({ delivery }) => ({ delivery, verdict })),
        );
      }
    }
    return whatIsLeft(inWork.delivery, left);
  }

  /** Writes the copies of failed records, and commits that these are done. */
  async #sendOn(
    inWork: InWork,
    { decided, left }: { readonly decided: readonly Judged[]; readonly left: readonly Judged[] },
  ): Promise<void> {
    await using transaction = await this.#options.transactions.begin();
    const copies = decided.flatMap(({ delivery }) => {
      return isCopy(delivery.fate) ? [{ delivery, copy: delivery.fate }] : [];
    });
    const written = await Promise.all(
      copies.map(({ delivery, copy }) => write(transaction, delivery, copy)),
    );
    await this.#commit(
      transaction,
      inWork,
      left.map(({ delivery }) => delivery),
    );
    for (const [index, { copy }] of copies.entries()) copy.written(written[index]!);
  }

  /** Commits that of the delivery only `left` is not done. */
  async #commit(
    transaction: HandlerTransaction,
    { delivery, work }: InWork,
    left: readonly Delivery[],
  ): Promise<void> {
    const { origin } = delivery.batch;
    const { topic, partition } = work;
    await this.#options.transactions.offsetsSettled();
    if (delivery.isAbandoned || !origin.isOwned()) {
      throw new Error(`${topic}-${partition} is not this member's any more.`);
    }
    const progress = work.progressAfter(delivery, left);
    await transaction.commit([{ topic, partition, ...progress }], origin.groupMetadata());
    work.committed = progress;
    this.#abortedInRow = 0;
  }

  /** Whatever has aborted a transaction needs time to pass. */
  #again(error: unknown): Verdict {
    const { clock } = this.#options.kafka.runtime;
    const delayMs = Math.min(AGAIN_AFTER_MS * 2 ** this.#abortedInRow, AGAIN_AFTER_MS_MAX);
    this.#abortedInRow += 1;
    this.#options.kafka.logger.warn(
      `listener: a transaction was aborted, and its records come again. ${messageOf(error)}`,
    );
    return { retryAtMs: clock.monotonicMs() + delayMs };
  }
}

async function write(
  transaction: HandlerTransaction,
  delivery: Delivery,
  copy: Copy,
): Promise<RecordMetadata> {
  try {
    return await transaction.send(copy.record);
  } catch (error) {
    if (hasCode(error, "MESSAGE_TOO_LARGE") && copy.smaller !== undefined)
      delivery.fate = copy.smaller();
    throw error;
  }
}
