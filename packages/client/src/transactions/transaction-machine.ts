/**
 * The state machine of a transactional producer. It performs no I/O: `next` returns the request to
 * send, one at a time, and `onResponse` takes its result.
 *
 *   transaction.version 0, 1   Partitions and groups are added by separate requests before the
 *                              first write. The epoch changes only after a sequence number gap,
 *                              or after an EndTxn without a response (see `epoch-guard.ts`).
 *   transaction.version 2      Brokers add them on the first write, and every EndTxn bumps the
 *                              epoch (KIP-890).
 *
 * A renewal (see `id-renewal.ts`) is independent of the states. It starts only while the
 * coordinator has no open transaction, and writes wait until its outcome is known. After an EndTxn
 * without a response, the next write starts a renewal that bumps the epoch. The outcome of the
 * previous transaction therefore never depends on the bump.
 */
import { isProtocolError, ProtocolError } from "@naru/protocol";
import { assert } from "@naru/runtime";
import { isSecurityError } from "../cluster/metadata-updates.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { GroupMetadata, OffsetToCommit } from "../consumer/group/group-member.ts";
import type { ProducerIdentity } from "../producer/partition-sequences.ts";
import { hasCode, TransactionError } from "./transaction-error.ts";
import { validPreviousStates, type TransactionState } from "./transaction-state.ts";

/** Offsets that a transaction commits for a consumer's group. */
export interface GroupOffsets {
  readonly group: GroupMetadata;
  /** Returns the member's current generation, for a retry after ILLEGAL_GENERATION. */
  readonly currentGroup?: () => GroupMetadata;
  readonly offsets: readonly OffsetToCommit[];
}

export type TransactionRequest =
  | { readonly api: "InitProducerId" }
  | { readonly api: "AddPartitionsToTxn"; readonly partitions: readonly TopicPartition[] }
  | { readonly api: "AddOffsetsToTxn"; readonly groupId: string }
  | ({ readonly api: "TxnOffsetCommit" } & GroupOffsets)
  | { readonly api: "EndTxn"; readonly isCommit: boolean }
  | RenewalRequest;

/** Aborts an empty transaction, or bumps the epoch. Retried only if a write is waiting for it. */
interface RenewalRequest {
  readonly api: "Renewal";
  readonly blocksWrite: boolean;
  readonly bumpsEpoch: boolean;
}

export interface TransactionResponse {
  readonly error?: Error | undefined;
  /** From InitProducerId, and from EndTxn with transaction.version 2. */
  readonly identity?: ProducerIdentity | undefined;
  /** From InitProducerId: whether the cluster runs at transaction.version 2. */
  readonly isVersion2?: boolean;
  /** From EndTxn and a renewal: whether an EndTxn of this epoch may still reach the coordinator. */
  readonly needsBump?: boolean;
}

export interface BeginOptions {
  /** Whether an expired transactional id only aborts the transaction, instead of being fatal. */
  readonly recoversExpiredId?: boolean;
}

const EXPIRED = "INVALID_PRODUCER_ID_MAPPING";

export class TransactionMachine {
  readonly #name: string;
  #state: TransactionState = "Uninitialized";
  #identity: ProducerIdentity | undefined;
  #isVersion2 = false;
  #error: Error | undefined;
  /** The coordinator has an open transaction, or may have one. */
  #isOpen = false;
  #isCommit = false;
  #recoversExpiredId = false;
  /** Whether a leader has a sequence number gap, which requires a new epoch. */
  #hasGap = false;
  /** Whether a late EndTxn could end the next transaction, which requires a new epoch. */
  #needsBump = false;
  /** "unresolved" means that the last attempt failed, and the coordinator may have applied it. */
  #renewal: "none" | "due" | "awaited" | "unresolved" = "none";
  /** Partitions and groups that are part of the transaction. */
  readonly #added = new Set<string>();
  readonly #toAdd = new Map<string, TopicPartition>();
  readonly #offsets: GroupOffsets[] = [];

  constructor(transactionalId: string) {
    this.#name = `transactional id ${transactionalId}`;
  }

  get state(): TransactionState {
    return this.#state;
  }

  get identity(): ProducerIdentity | undefined {
    return this.#identity;
  }

  get isVersion2(): boolean {
    return this.#isVersion2;
  }

  /** The error of the last failed operation. */
  get error(): Error | undefined {
    return this.#error;
  }

  /** The error that prevents writes, or undefined if writes are allowed. */
  get writeError(): Error | undefined {
    return WRITE_BLOCKING_STATES.has(this.#state) ? this.#error : undefined;
  }

  /** Whether the producer has an epoch, and has not written since its last transaction ended. */
  get isIdle(): boolean {
    const hasWrites = this.#isOpen || this.#toAdd.size > 0 || this.#offsets.length > 0;
    return this.#state === "Ready" || (this.#state === "InTransaction" && !hasWrites);
  }

  /** Whether a renewal has started, and its outcome is not known yet. */
  get isRenewing(): boolean {
    return this.#renewal !== "none";
  }

  /** Starts a renewal if the producer is idle, or retries one that failed. */
  renew(): void {
    if (this.#renewal === "none" ? this.isIdle : this.#renewal === "unresolved")
      this.#renewal = "due";
  }

  /** Requests a producer id and epoch, unless the producer has them or a request is pending. */
  initialize(): void {
    if (this.#state === "Uninitialized" || this.#state === "Unresolved") this.#initialize();
  }

  begin({ recoversExpiredId = false }: BeginOptions = {}): void {
    if (this.#state === "FatalError" || this.#state === "Uninitialized") throw this.#error!;
    if (this.#state !== "Ready") {
      throw new TypeError(`${this.#name}: a transaction is open: commit or abort it first.`);
    }
    this.#error = undefined;
    this.#recoversExpiredId = recoversExpiredId;
    this.#enter("InTransaction");
  }

  /**
   * Returns whether the partition is writable. If not, queues it to be added to the transaction.
   */
  mayWrite({ topic, partition }: TopicPartition): boolean {
    if (this.isRenewing || this.#needsBump) {
      this.#renewal = "awaited";
      return false;
    }

    const name = `${topic}-${partition}`;
    if (this.#isVersion2) this.#isOpen = true;
    else if (!this.#added.has(name)) this.#toAdd.set(name, { topic, partition });
    return this.#isVersion2 || this.#added.has(name);
  }

  commitOffsets(commit: GroupOffsets): void {
    if (this.#state !== "InTransaction") throw this.#error!;
    if (this.isRenewing || this.#needsBump) this.#renewal = "awaited";
    this.#offsets.push(commit);
  }

  /** Returns whether this offset commit is still pending. */
  isCommitting(commit: GroupOffsets): boolean {
    return this.#offsets.includes(commit);
  }

  /** Fails the transaction. It must then be aborted, unless the error is fatal. */
  fail(error: Error): void {
    const failure = new TransactionError("open", this.#fatalIfExpired(error));
    if (failure.fatal) this.#failFatally(failure);
    else if (this.#state === "InTransaction") this.#requireAbort(failure);
  }

  /** Fails the transaction after the failure of a batch that had a sequence number. */
  failSequenced(error: Error): void {
    this.#hasGap = true;
    this.fail(error);
  }

  /** Starts a commit, or retries one that timed out. All sends must have completed. */
  commit(): void {
    const cannotCommit = this.#state === "Unresolved" ? !this.#isCommit : this.#error !== undefined;
    if (cannotCommit) throw this.#error!;
    this.#finish({ isCommit: true });
  }

  /** Starts an abort after `fail`, or retries one that timed out. */
  abort(): void {
    const mayBeCommitted = this.#state === "Unresolved" && this.#isCommit;
    if (mayBeCommitted || this.#state === "FatalError") throw this.#error!;
    this.#finish({ isCommit: false });
  }

  /** Returns the next request to send, if any. */
  next(): TransactionRequest | undefined {
    if (this.#renewal === "unresolved") return undefined;
    if (this.isRenewing) {
      const blocksWrite = this.#renewal === "awaited";
      return { api: "Renewal", blocksWrite, bumpsEpoch: this.#needsBump };
    }

    switch (this.#state) {
      case "Initializing":
        return { api: "InitProducerId" };
      case "InTransaction":
        return this.#nextAddRequest();
      case "Committing":
      case "Aborting":
        return { api: "EndTxn", isCommit: this.#isCommit };
      default:
        return undefined;
    }
  }

  onResponse(request: TransactionRequest, result: TransactionResponse): void {
    if (this.#state === "FatalError") return;
    switch (request.api) {
      case "InitProducerId":
        this.#onInitialized(result);
        return;
      case "EndTxn":
        this.#onFinished(request, result);
        return;
      case "Renewal":
        this.#onRenewed(request, result);
        return;
      default:
        this.#onAddResponse(request, result.error);
    }
  }

  #onRenewed({ blocksWrite }: RenewalRequest, result: TransactionResponse): void {
    const { error, identity, needsBump = false } = result;

    // The next write reports an expired id, which only some transactions can recover from.
    if (error === undefined || hasCode(error, EXPIRED)) {
      this.#identity = identity ?? this.#identity;
      this.#needsBump = needsBump;
      // A waiting write also waits for the bump that the renewal's own EndTxn has made necessary.
      if (!needsBump || this.#renewal !== "awaited") this.#renewal = "none";
    } else if (blocksWrite || hasCode(error, "PRODUCER_FENCED")) {
      this.#renewal = "unresolved";
      this.fail(error);
    } else if (this.#renewal === "due") {
      this.#renewal = "unresolved";
    }
  }

  #nextAddRequest(): TransactionRequest | undefined {
    const [commit] = this.#offsets;
    if (this.#toAdd.size === 0 && commit === undefined) return undefined;
    // The coordinator may open the transaction even if no response arrives.
    this.#isOpen = true;
    if (this.#toAdd.size > 0 || commit === undefined) {
      return { api: "AddPartitionsToTxn", partitions: [...this.#toAdd.values()] };
    }
    const { groupId } = commit.group;
    const isAdded = this.#isVersion2 || this.#added.has(groupName(groupId));
    return isAdded ? { api: "TxnOffsetCommit", ...commit } : { api: "AddOffsetsToTxn", groupId };
  }

  #onAddResponse(
    request: Exclude<TransactionRequest, { api: "InitProducerId" | "EndTxn" | "Renewal" }>,
    error: Error | undefined,
  ): void {
    if (error !== undefined) {
      this.fail(error);
    } else if (request.api === "AddPartitionsToTxn") {
      for (const { topic, partition } of request.partitions) {
        this.#added.add(`${topic}-${partition}`);
        this.#toAdd.delete(`${topic}-${partition}`);
      }
    } else if (request.api === "AddOffsetsToTxn") {
      this.#added.add(groupName(request.groupId));
    } else {
      this.#offsets.shift();
    }
  }

  #initialize(): void {
    this.#clearTransaction();
    this.#error = undefined;
    this.#needsBump = false;
    this.#enter("Initializing");
  }

  #onInitialized({ error, identity, isVersion2 = false }: TransactionResponse): void {
    if (error === undefined) {
      this.#identity = identity;
      this.#isVersion2 = isVersion2;
      this.#hasGap = false;
      this.#enter("Ready");
      return;
    }

    // A connection that has worked before may work again, for example after a password rotation.
    const isResponse = isProtocolError(error) && !isSecurityError(error);
    const isReconnecting = this.#identity !== undefined && !isResponse;
    const failure = new TransactionError(isReconnecting ? "reconnecting" : "beginning", error);
    if (!failure.fatal) {
      this.#error = failure;
      this.#enter("Uninitialized");
    } else {
      this.#failFatally(failure);
    }
  }

  #finish({ isCommit }: { readonly isCommit: boolean }): void {
    this.#isCommit = isCommit;
    this.#enter(isCommit ? "Committing" : "Aborting");
    // Nothing was written, so the coordinator has no transaction to end.
    if (!this.#isOpen) this.#complete();
  }

  #onFinished({ isCommit }: { readonly isCommit: boolean }, result: TransactionResponse): void {
    const { error, identity, needsBump = false } = result;
    if (error === undefined) {
      this.#identity = identity ?? this.#identity;
      this.#needsBump = needsBump;
      // Sequence numbers restart with a new epoch.
      if (identity !== undefined) this.#hasGap = false;
      this.#complete();
      return;
    }

    const failure = new TransactionError("ending", this.#fatalIfExpired(error));
    if (failure.fatal) {
      this.#failFatally(failure);
    } else if (hasCode(error, "TIMED_OUT")) {
      this.#error = failure;
      this.#enter("Unresolved");
    } else if (isCommit && failure.retriable) {
      // The coordinator aborted the transaction, usually because transaction.timeout.ms expired.
      this.#requireAbort(new TransactionError("open", error));
    } else if (isCommit) {
      this.#failFatally(new TransactionError("inDoubt", error));
    } else {
      // The abort was rejected. InitProducerId ends any transaction that is still open.
      this.#initialize();
    }
  }

  /**
   * When a transactional id expires, the coordinator forgets which producers were fenced. Any of
   * them could acquire a new producer id and commit again.
   */
  #fatalIfExpired(error: Error): Error {
    if (this.#recoversExpiredId || !hasCode(error, EXPIRED)) return error;
    return new ProtocolError(
      EXPIRED,
      `${this.#name}: it has expired or belongs to another producer (${EXPIRED}). If no other ` +
        "producer ever uses this id, set recoverExpiredTransactionalId.",
      { fatal: true, cause: error },
    );
  }

  #requireAbort(error: TransactionError): void {
    this.#error = error;
    this.#offsets.length = 0;
    this.#enter("AbortableError");
  }

  #complete(): void {
    if (this.#hasGap) {
      this.#initialize();
      return;
    }
    this.#clearTransaction();
    this.#enter("Ready");
  }

  #clearTransaction(): void {
    this.#isOpen = false;
    this.#added.clear();
    this.#toAdd.clear();
    this.#offsets.length = 0;
  }

  #failFatally(error: TransactionError): void {
    if (this.#state === "FatalError") return;
    this.#clearTransaction();
    this.#renewal = "none";
    this.#error = error;
    this.#enter("FatalError");
  }

  #enter(next: TransactionState): void {
    const allowed: readonly string[] = validPreviousStates[next];
    assert(allowed.includes(this.#state), `${this.#name} cannot go from ${this.#state} to ${next}`);
    this.#state = next;
  }
}

const WRITE_BLOCKING_STATES: ReadonlySet<TransactionState> = new Set([
  "AbortableError",
  "Aborting",
  "FatalError",
]);

/** Returns a key that cannot collide with a partition name, because it contains a space. */
function groupName(groupId: string): string {
  return `group ${groupId}`;
}
