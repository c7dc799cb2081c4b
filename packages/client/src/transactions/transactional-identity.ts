import { toError } from "@naru/runtime";
import { ClosedError } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { ProducerIdentity } from "../producer/partition-sequences.ts";
import type { IdentitySource } from "../producer/producer-identity.ts";
import { EpochGuard } from "./epoch-guard.ts";
import { IdRenewal } from "./id-renewal.ts";
import { TransactionMachine, type BeginOptions, type GroupOffsets } from "./transaction-machine.ts";
import { TransactionRequests } from "./transaction-requests.ts";
import type { TransactionState } from "./transaction-state.ts";

export interface TransactionalIdentityOptions {
  readonly cluster: Cluster;
  readonly transactionalId: string;
  readonly transactionTimeoutMs: number;
  readonly maxBlockMs: number;
  /** Called when waiting batches may have become sendable, or must be failed. */
  readonly onChange: () => void;
}

/**
 * Provides a transactional producer's id and epoch, and decides when it may write. Sends the
 * requests of a `TransactionMachine`, one at a time.
 */
export class TransactionalIdentity implements IdentitySource {
  readonly isTransactional = true;
  readonly #options: TransactionalIdentityOptions;
  readonly #machine: TransactionMachine;
  readonly #requests: TransactionRequests;
  readonly #renewal: IdRenewal;
  readonly #closing = new AbortController();
  #waiters: (() => void)[] = [];
  #isRunning = false;

  constructor(options: TransactionalIdentityOptions) {
    this.#options = options;
    this.#machine = new TransactionMachine(options.transactionalId);

    const epochGuard = new EpochGuard(options.cluster);
    const requestOptions = { ...options, epochGuard, signal: this.#closing.signal };
    this.#requests = new TransactionRequests(requestOptions);
    this.#renewal = new IdRenewal(requestOptions, this.#machine, () => void this.#run());
  }

  get current(): ProducerIdentity | undefined {
    return this.#machine.identity;
  }

  get addsPartitions(): boolean {
    return !this.#machine.isVersion2;
  }

  get error(): Error | undefined {
    return this.#machine.writeError;
  }

  /** Does nothing, because the producer id is acquired before a transaction begins. */
  acquire(): void {}

  /** Returns the current identity. A sequence gap aborts the transaction, which bumps the epoch. */
  next(): ProducerIdentity | undefined {
    return this.#machine.identity;
  }

  mayWrite(partition: TopicPartition): boolean {
    const mayWrite = this.#machine.mayWrite(partition);
    if (!mayWrite) void this.#run();
    return mayWrite;
  }

  batchFailed(error: Error): void {
    this.#machine.failSequenced(error);
    this.#onChanged();
  }

  /** Acquires a producer id and epoch, which ends any transaction left by an earlier producer. */
  async initialize(signal?: AbortSignal): Promise<void> {
    this.#machine.initialize();
    void this.#run();
    await this.#waitUntil(() => this.#machine.state !== "Initializing", signal);
    const { state, error } = this.#machine;
    if (state === "Uninitialized" || state === "FatalError") throw error!;
  }

  async begin(signal?: AbortSignal, options?: BeginOptions): Promise<void> {
    await this.initialize(signal);
    this.#machine.begin(options);
  }

  /** Fails the transaction, so that it can only be aborted. */
  fail(error: Error): void {
    this.#machine.fail(error);
    this.#onChanged();
  }

  async commitOffsets(commit: GroupOffsets): Promise<void> {
    this.#machine.commitOffsets(commit);
    void this.#run();
    await this.#waitUntil(() => !this.#machine.isCommitting(commit));
    if (this.#machine.writeError !== undefined) throw this.#machine.writeError;
  }

  /** Resolves when the commit is confirmed. All sends must have completed. */
  async commit(): Promise<void> {
    this.#machine.commit();
    await this.#untilEnded("Committing");
  }

  /** Aborts the transaction. Call it after `fail`, once no batch is in flight. */
  async abort(): Promise<void> {
    this.#machine.abort();
    await this.#untilEnded("Aborting");
  }

  /** Fails the transaction and cancels pending requests. */
  close(): void {
    this.fail(new ClosedError("the producer is closed."));
    this.#closing.abort(new ClosedError("the producer is closed."));
  }

  async #untilEnded(from: "Committing" | "Aborting"): Promise<void> {
    void this.#run();
    await this.#waitUntil(() => this.#machine.state !== from);
    const { state, error } = this.#machine;
    if (FAILED_STATES.has(state)) throw error!;
  }

  /** Sends the state machine's requests until none is left. */
  async #run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    // Wait a microtask, so that partitions written together are added in one request.
    await Promise.resolve();
    for (
      let request = this.#machine.next();
      request !== undefined;
      request = this.#machine.next()
    ) {
      const { identity, isVersion2 } = this.#machine;
      const isBackground = request.api === "Renewal" && !request.blocksWrite;
      const requests = isBackground ? this.#renewal.requests : this.#requests;
      const result = await requests.send(request, { identity, isVersion2 });

      this.#machine.onResponse(request, result);
      this.#renewal.onResponse(request, result);
      this.#onChanged();
    }
    this.#isRunning = false;
  }

  #onChanged(): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const resolve of waiters) resolve();
    this.#options.onChange();
  }

  async #waitUntil(isDone: () => boolean, signal?: AbortSignal): Promise<void> {
    while (!isDone()) {
      if (signal?.aborted === true) throw toError(signal.reason);
      let removeListener = (): void => {};
      await new Promise<void>((resolve) => {
        this.#waiters.push(resolve);
        const onAbort = (): void => resolve();
        signal?.addEventListener("abort", onAbort, { once: true });
        removeListener = () => signal?.removeEventListener("abort", onAbort);
      });
      removeListener();
    }
  }
}

/** The states in which a commit or abort has failed or has an unknown outcome. */
const FAILED_STATES: ReadonlySet<TransactionState> = new Set([
  "AbortableError",
  "Unresolved",
  "FatalError",
]);
