import type { ApiError, ErrorName } from "@naru/protocol";
import type { Clock, Logger, Timer } from "@naru/runtime";
import type { ShareGroupConfig } from "../config/share-group-config.ts";
import type {
  SharePartitionKey,
  ShareStateFailure,
  ShareStatePersister,
  ShareStateResult,
  ShareStateSummary,
  StoredShareState,
} from "../coordinator/share/share-state-persister.ts";
import type { Partition, PartitionWaiter } from "../partition/partition.ts";
import type { Acknowledgement } from "./acknowledgements.ts";
import { Archiver } from "./archiver.ts";
import type { DeadLetters } from "./dead-letters/dead-letter-writer.ts";
import { FetchQueue } from "./fetch-queue.ts";
import { rewindOffset } from "./rewind-offset.ts";
import { notAcquiredError, SharePartitionState, type StateWrite } from "./share-partition-state.ts";

const RETRY_BACKOFF_MS = 500;
const notLeader: ApiError = { error: "NOT_LEADER_OR_FOLLOWER", message: null };
/** The result of an operation that succeeded. */
export const noError: ApiError = { error: "NONE", message: null };

/** Maps share coordinator errors that invalidate the loaded state to the errors for clients. */
const fatalErrors: Partial<Record<ErrorName, ErrorName>> = {
  FENCED_LEADER_EPOCH: "NOT_LEADER_OR_FOLLOWER",
  FENCED_STATE_EPOCH: "NOT_LEADER_OR_FOLLOWER",
  UNKNOWN_TOPIC_OR_PARTITION: "UNKNOWN_TOPIC_OR_PARTITION",
  // The state was never initialized, or has been deleted.
  INVALID_REQUEST: "UNKNOWN_SERVER_ERROR",
  CLUSTER_AUTHORIZATION_FAILED: "UNKNOWN_SERVER_ERROR",
};

type LoadedState = ShareStateResult<StoredShareState & { isReset?: true }>;

interface SharePartitionOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly persister: Omit<ShareStatePersister, "delete">;
  readonly deadLetters: DeadLetters;
  readonly groupId: string;
  readonly partition: Partition;
  config(): ShareGroupConfig;
  catchUp(): Promise<void>;
  /** Whether the group has a share session on this broker. */
  isInUse(): boolean;
  onUnloaded(): void;
  /** Counts the records that were archived at the delivery limit without a dead letter. */
  onExhausted(count: number): void;
}

/** Handles the loading, persistence and lock timers of one share partition for one leader epoch. */
export class SharePartition implements PartitionWaiter {
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  readonly fetches: FetchQueue;
  /** The number of records whose lock has expired. */
  lockTimeoutCount = 0;
  readonly #options: SharePartitionOptions;
  readonly #leaderEpoch: number;
  readonly #archiver: Archiver;
  /** The stored summary from before this leader's first read, which overwrites its leader epoch. */
  #previousSummary: ShareStateSummary | undefined;
  #state: SharePartitionState | undefined;
  #stateEpoch = -1;
  #storedStartOffset = -1;
  #isLoading = false;
  #isWriting = false;
  #isUnloaded = false;
  /** The requests that wait for the next write. */
  #writeWaiters: ((result: ApiError) => void)[] = [];
  #retryTimer: Timer | undefined;
  #lockTimer: { readonly timer: Timer; readonly atMs: number } | undefined;

  constructor(options: SharePartitionOptions) {
    const { groupId, partition } = options;
    this.#options = options;
    this.key = { groupId, topicId: partition.topicId, partition: partition.index };
    this.partition = partition;
    this.#leaderEpoch = partition.leaderEpoch;

    this.#archiver = new Archiver({
      ...options,
      stateChanged: () => {
        this.#onStateChanged();
        this.fetches.wake();
      },
    });
    this.fetches = new FetchQueue({
      ...options,
      state: () => (this.#isLoading ? undefined : this.#state),
      stateChanged: () => this.#onStateChanged(),
    });

    partition.addWaiter(this);
  }

  /** undefined until the state is loaded. */
  get window(): SharePartitionState["window"] | undefined {
    return this.#state?.window;
  }

  /**
   * Reads the stored state. Nothing notifies a leader of an offset reset or a deleted group, so the
   * read is repeated for each new session, and replaces the loaded state if that is stale.
   */
  async load(): Promise<void> {
    if (this.#isLoading) return;

    this.#isLoading = true;
    const knownStartOffset = this.#storedStartOffset;
    const stored = await this.#read();
    this.#isLoading = false;
    if (this.#isUnloaded) return;

    if (stored.error !== "NONE") this.#onFailed(stored);
    else if (
      stored.isReset ||
      stored.stateEpoch !== this.#stateEpoch ||
      stored.startOffset < knownStartOffset
    ) {
      this.#failWaiting(notLeader);
      this.#archiver.stop();
      this.#state = new SharePartitionState(stored, () => this.#options.config(), this.#archiver);
      if (this.#previousSummary?.startOffset === stored.startOffset)
        this.#state.checkSummary(this.#previousSummary);
      this.#previousSummary = undefined;
      this.#stateEpoch = stored.stateEpoch;
      this.#storedStartOffset = stored.startOffset;
    }

    this.#onStateChanged();
    this.fetches.wake();
  }

  /** Resolves once the acknowledgements are durable. They succeed or fail together. */
  acknowledge(memberId: string, ranges: readonly Acknowledgement[]): ApiError | Promise<ApiError> {
    if (this.#state === undefined) return notAcquiredError(ranges[0]!.firstOffset);
    const nowMs = this.#options.clock.monotonicMs();
    const outcome = this.#state.acknowledge(ranges, { memberId, nowMs });
    if (typeof outcome === "object") return outcome;
    const result =
      outcome === "done"
        ? noError
        : new Promise<ApiError>((done) => void this.#writeWaiters.push(done));
    this.#onStateChanged();
    return result;
  }

  /** Releases the records of a member whose session has ended. */
  releaseMember(memberId: string): void {
    this.#state?.releaseMember(memberId);
    this.#onStateChanged();
    this.fetches.wake();
  }

  onPartitionChange({ isLeader, leaderEpoch }: Partition): void {
    if (isLeader && leaderEpoch === this.#leaderEpoch) this.fetches.wake();
    else this.unload();
  }

  /** Discards the state, and fails the waiting requests. */
  unload(error = notLeader): void {
    if (this.#isUnloaded) return;
    this.#isUnloaded = true;
    this.#state = undefined;
    this.#lockTimer?.timer.cancel();
    this.#retryTimer?.cancel();
    this.#archiver.stop();
    this.partition.removeWaiter(this);
    this.#options.onUnloaded();
    this.#failWaiting(error);
    this.fetches.failAll(error);
  }

  async #read(): Promise<LoadedState> {
    const { persister } = this.#options;
    if (this.#state === undefined && this.#previousSummary === undefined) {
      const summary = await persister.readSummary(this.key);
      if (summary.error !== "NONE") return summary;
      this.#previousSummary = summary;
    }
    const stored = await persister.read(this.key, this.#leaderEpoch);
    if (stored.error !== "NONE" || this.#isUnloaded) return stored;
    if (stored.startOffset < 0) return this.#reset(stored);
    const startOffset = rewindOffset(this.partition.log, stored, this.#previousSummary);
    return startOffset === undefined ? stored : this.#rewind({ ...stored, startOffset });
  }

  /** Reinitializes the state at a lower start offset, because a write cannot lower it. */
  async #rewind({ stateEpoch, startOffset }: StoredShareState): Promise<LoadedState> {
    const { persister, logger, groupId, partition } = this.#options;
    const initialized = await persister.initialize(this.key, { stateEpoch, startOffset });
    if (initialized.error !== "NONE") return initialized;
    logger.warn(
      `share group ${groupId}: the stored progress in ${partition.topic}-${partition.index} covers ` +
        `records that are not in the log. Delivery restarts at offset ${startOffset}.`,
    );
    const stored = await persister.read(this.key, this.#leaderEpoch);
    return stored.error === "NONE" ? { ...stored, isReset: true } : stored;
  }

  async #reset(stored: LoadedState & { error: "NONE" }): Promise<LoadedState> {
    const startOffset = await resetOffset(this.#options).catch((error: unknown) =>
      this.unload({ error: this.partition.errorOf(error), message: null }),
    );
    if (startOffset === undefined || this.#isUnloaded) return stored;
    // Store it now. With `latest`, the next load would otherwise skip the records produced since.
    const initial = { startOffset, stateBatches: [], deliveryCompleteCount: 0 };
    const writeResult = await this.#persist(initial, stored.stateEpoch);
    return writeResult.error === "NONE" ? { ...stored, startOffset, isReset: true } : writeResult;
  }

  #onStateChanged(): void {
    this.#scheduleLockTimer();
    if (this.#state !== undefined) this.#archiver.writeDeadLetters(this.#state);
    // During the backoff after a failure, only an acknowledgement triggers a write.
    if (this.#isWriting || (this.#retryTimer !== undefined && this.#writeWaiters.length === 0))
      return;
    const write = this.#state?.takeWrite();
    if (write !== undefined) void this.#write(this.#state!, write);
    else if (!this.#isLoading && !this.#archiver.isBusy && !this.#options.isInUse()) this.unload();
  }

  async #write(state: SharePartitionState, write: StateWrite): Promise<void> {
    const waiters = this.#writeWaiters;
    this.#writeWaiters = [];
    this.#isWriting = true;
    const writeResult = await this.#persist(write, this.#stateEpoch);
    this.#isWriting = false;
    state.completeWrite(writeResult.error === "NONE" ? "stored" : "failed");
    if (state === this.#state) {
      if (writeResult.error === "NONE") this.#storedStartOffset = write.startOffset;
      else this.#onFailed(writeResult);
    }
    for (const done of waiters)
      done(writeResult.error === "NONE" ? noError : clientError(writeResult));
    this.#onStateChanged();
    this.fetches.wake();
  }

  #persist(write: StateWrite, stateEpoch: number): Promise<ShareStateResult> {
    const { startOffset, stateBatches, deliveryCompleteCount } = write;
    const leaderEpoch = this.#leaderEpoch;
    const update = { stateEpoch, leaderEpoch, startOffset, stateBatches, deliveryCompleteCount };
    return this.#options.persister.write(this.key, update);
  }

  /** Handles a share coordinator error. If it is retriable, fetches wait instead of failing. */
  #onFailed(failure: ShareStateFailure): void {
    const isFatal = failure.error in fatalErrors || !this.#options.isInUse();
    if (isFatal) return this.unload(clientError(failure));
    this.#retryTimer ??= this.#options.clock.schedule(RETRY_BACKOFF_MS, () => {
      this.#retryTimer = undefined;
      void this.load();
    });
  }

  #failWaiting(error: ApiError): void {
    for (const done of this.#writeWaiters.splice(0)) done(error);
  }

  /** One timer serves all locks. It may fire early, which is cheaper than moving it each time. */
  #scheduleLockTimer(): void {
    const atMs = this.#state?.nextExpiryMs ?? Infinity;
    if (atMs >= (this.#lockTimer?.atMs ?? Infinity)) return;
    const { clock } = this.#options;
    this.#lockTimer?.timer.cancel();
    const timer = clock.schedule(Math.max(0, Math.ceil(atMs - clock.monotonicMs())), () => {
      this.#lockTimer = undefined;
      this.lockTimeoutCount += this.#state?.expireLocks(clock.monotonicMs()) ?? 0;
      this.#onStateChanged();
      this.fetches.wake();
    });
    this.#lockTimer = { timer, atMs };
  }
}

function clientError({ error, message }: ShareStateFailure): ApiError {
  return { error: fatalErrors[error] ?? "COORDINATOR_NOT_AVAILABLE", message };
}

/** Returns the offset at which a group without a stored start offset begins. */
async function resetOffset(options: SharePartitionOptions): Promise<number> {
  const { partition, clock } = options;
  const [latest, nowMs] = [partition.highWatermark, clock.nowMs()];
  // Skipping records is permanent, so it must not depend on a stale config.
  if (options.config().autoOffsetReset !== "earliest") await options.catchUp();
  const reset = options.config().autoOffsetReset;
  if (reset === "earliest") return partition.log.logStartOffset;
  if (reset === "latest") return latest;
  const timestampMs = Math.max(0, nowMs - reset.durationMs);
  const found = await partition.lookUp((log) => log.offsetForTimestamp(timestampMs));
  return Math.min(found?.offset ?? latest, latest);
}
