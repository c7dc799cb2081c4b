import type { PartitionProducer } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import type { Transaction } from "../../types/index.js";
import type { KafkaContext } from "../cluster/cluster-link.ts";
import { flatOffsets } from "../consumer/offset-lists.ts";
import { check } from "../errors/check.ts";
import { translate } from "../errors/translate.ts";
import type { MessageSender } from "./message-sender.ts";
import { sendFunctions } from "./send-functions.ts";

const ENDED_MESSAGE = "Cannot continue to use transaction once ended";

/** The state of one transaction. In the "failed" state, commit or abort may be called again. */
interface TransactionProgress {
  state: "open" | "ending" | "failed" | "ended";
  /** The `sendOffsets` calls, which a commit or abort waits for. */
  readonly offsets: Promise<void>[];
}

/** The transactions of one connected producer, one at a time. */
export class Transactions {
  readonly #context: KafkaContext;
  readonly #sender: MessageSender;
  readonly #transactionManager: NonNullable<PartitionProducer["transactions"]>;
  readonly #checkConnected: () => unknown;
  #lastTransaction: TransactionProgress = { state: "ended", offsets: [] };

  constructor(context: KafkaContext, sender: MessageSender, checkConnected: () => unknown) {
    this.#context = context;
    this.#sender = sender;
    this.#transactionManager = sender.producer.transactions!;
    this.#checkConnected = checkConnected;
  }

  /** Whether it failed before it had a producer id. It cannot have been fenced then. */
  get hasFailedToStart(): boolean {
    return (
      this.#transactionManager.current === undefined && this.#transactionManager.error !== undefined
    );
  }

  async begin(): Promise<Transaction> {
    if (this.#lastTransaction.state === "failed") await this.#settleFailed(this.#lastTransaction);
    check(
      this.#lastTransaction.state === "ended",
      "There is already an ongoing transaction for this producer. Please end the transaction before beginning another.",
    );
    const progress: TransactionProgress = (this.#lastTransaction = { state: "open", offsets: [] });
    try {
      await this.#transactionManager.begin();
    } catch (error) {
      progress.state = "ended";
      throw translate(error);
    }

    const checkOpen = (): void => check(progress.state === "open", ENDED_MESSAGE);
    const sender = (): MessageSender => {
      this.#checkConnected();
      return this.#sender;
    };
    return {
      ...sendFunctions({ sender, isIdempotent: true, checkOpen }),
      sendOffsets: (offsets) => this.#sendOffsets(progress, offsets),
      commit: () => this.#end(progress, "commit"),
      abort: () => this.#end(progress, "abort"),
      isActive: () => progress.state === "open",
    };
  }

  /**
   * Does not abort an open transaction. It times out, or the next producer with this id aborts it.
   */
  async close(): Promise<void> {
    await this.#sender.close();
    this.#lastTransaction.state = "ended";
  }

  /** Tries to abort. A commit that got no response cannot be aborted, so it is retried instead. */
  async #settleFailed(progress: TransactionProgress): Promise<void> {
    await this.#end(progress, "abort").catch(() => this.#end(progress, "commit"));
  }

  async #sendOffsets(
    progress: TransactionProgress,
    { consumerGroupId: groupId, topics }: Parameters<Transaction["sendOffsets"]>[0],
  ): Promise<void> {
    check(progress.state === "open", ENDED_MESSAGE);
    check(groupId, "Missing consumerGroupId");
    check(topics, "Missing offset topics");
    const offsets = flatOffsets(topics);
    if (offsets.length === 0) return;
    const group = { groupId, memberId: "", generationId: -1, groupInstanceId: null };
    const sent = this.#transactionManager.commitOffsets({ offsets, group });
    progress.offsets.push(sent);
    await sent.catch((error: unknown) => Promise.reject(translate(error)));
    for (const listener of this.#context.offsetListeners) listener(groupId, offsets);
  }

  async #end(progress: TransactionProgress, outcome: "commit" | "abort"): Promise<void> {
    check(progress.state === "open" || progress.state === "failed", ENDED_MESSAGE);
    progress.state = "ending";
    try {
      await Promise.allSettled([this.#sender.flush(), ...progress.offsets]);
      if (outcome === "abort")
        this.#transactionManager.fail(
          new ProtocolError("TRANSACTION_ABORTABLE", "abort was called."),
        );
      await this.#transactionManager[outcome]();
      progress.state = "ended";
    } catch (error) {
      progress.state = "failed";
      throw translate(error);
    }
  }
}
