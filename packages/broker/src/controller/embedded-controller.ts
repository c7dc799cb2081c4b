import type { ApiCall } from "@naru/connection";
import { codeOf, type ErrorName } from "@naru/protocol";
import type { Logger, Random, Runtime, Timer } from "@naru/runtime";
import { isDiskError, scheduleExpiry } from "@naru/runtime";
import { ELIGIBLE_LEADER_REPLICAS } from "../metadata/feature-levels.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import { deltaFromEmpty } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { allowAllGuard, type Guard } from "../security/guard.ts";
import { missingAclError } from "../security/required-acls.ts";
import { auditedChanges } from "./audited-changes.ts";
import { fenceExitedBroker, fenceExpired } from "./broker-heartbeat.ts";
import { BrokerSessions } from "./broker-sessions.ts";
import { CommitQueue } from "./commit-queue.ts";
import { commitFailure, controllerApiOf } from "./controller-apis.ts";
import { ControllerCaller } from "./controller-caller.ts";
import type { ControllerChannel, RequestOrigin } from "./controller-channel.ts";
import type { ControllerLog } from "./controller-log.ts";
import type { ControllerConfig, ControllerView, SingleVoter } from "./controller-step.ts";
import {
  runPeriodicElections,
  PeriodicElections,
  type ElectionIntervals,
} from "./periodic-elections.ts";
import { minIsrRecords } from "./update-features.ts";

export interface EmbeddedControllerOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly log: ControllerLog;
  readonly directoryId: string;
  readonly config: Omit<ControllerConfig, "kraftVersion">;
  readonly elections: ElectionIntervals;
  /** Authorizes requests that have an origin. By default, all requests are allowed. */
  readonly guard?: Guard;
  /** The initial records of a new cluster, written if the log has no metadata.version yet. */
  readonly bootstrapRecords: readonly MetadataRecordDraft[];
  /** Called when the metadata log has failed. The broker must then stop. */
  readonly onFailure: (error: unknown) => void;
}

/** Interval between checks for whether a snapshot is due. */
const SNAPSHOT_CHECK_MS = 60_000;
/** Process pauses are detected by a late expiry check, so the checks must be frequent. */
const CHECKS_PER_SESSION = 4;
const FULL_DISK_RETRY_MS = 1_000;

/**
 * The controller that runs in the broker's process. It is the I/O shell around the pure controller
 * operations: it runs them one at a time, commits their records, notifies listeners and returns the
 * responses.
 */
export class EmbeddedController implements ControllerChannel {
  readonly #options: EmbeddedControllerOptions;
  readonly #config: ControllerConfig;
  readonly #sessions: BrokerSessions;
  readonly #random: Random;
  readonly #commits: CommitQueue;
  readonly #elections: PeriodicElections;
  readonly #listeners = new Set<(delta: MetadataDelta) => void>();
  #expiryTimer: Timer | undefined;
  #snapshotTimer: Timer | undefined;
  #isClosed = false;
  #isSnapshotPostponed = false;

  /** Becomes the leader in a new epoch, and bootstraps the cluster if it is new. */
  static async start(options: EmbeddedControllerOptions): Promise<EmbeddedController> {
    await options.log.becomeLeader();
    const controller = new EmbeddedController(options);
    if (options.log.image.features.metadataVersion === 0) await controller.#bootstrap();
    return controller;
  }

  private constructor(options: EmbeddedControllerOptions) {
    this.#options = options;
    const { log, runtime } = options;
    this.#config = { ...options.config, kraftVersion: log.quorum.kraftVersion };
    // A simulated fork would repeat its topic IDs after a restart.
    this.#random = runtime.random;

    this.#sessions = new BrokerSessions(options.config.sessionTimeoutMs);
    this.#sessions.begin(log.image, runtime.clock.monotonicMs(), options.config.nodeId);

    this.#commits = new CommitQueue({
      clock: runtime.clock,
      log,
      image: log.image,
      onCommitted: (delta) => this.#onCommitted(delta),
      onFatalError: (error) => options.onFailure(error),
    });
    this.#elections = new PeriodicElections(runtime.clock, options.elections, (type) =>
      // A log failure has already been reported through `onFailure`.
      this.#commits
        .commit(runPeriodicElections(this.#view(), type), () => false)
        .catch(() => false),
    );
    this.#armExpiry();
    this.#armSnapshots();
  }

  /** The only voter is the active controller until it is closed. */
  get isActive(): boolean {
    return !this.#isClosed;
  }

  get image(): MetadataImage {
    return this.#commits.committedImage;
  }

  subscribe(listener: (delta: MetadataDelta) => void): () => void {
    listener(deltaFromEmpty(this.image));
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** There is nothing to wait for, because `image` is the controller's own. */
  async catchUp(): Promise<void> {}

  /** Rejects new requests and waits for those in flight. The log's owner closes the log. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#expiryTimer?.cancel();
    this.#snapshotTimer?.cancel();
    this.#elections.close();
    await this.#commits.whenIdle();
  }

  request<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    draft: RequestDraft,
    origin?: RequestOrigin,
  ): Promise<Response> {
    if (this.#isClosed) return Promise.reject(new Error("the controller has been closed."));

    const { guard = allowAllGuard } = this.#options;
    const { requiredAcls, handle, errorResponse, awaitsMetadata } = controllerApiOf(call);
    const apiName = call.api.name;
    const view = this.#view(new ControllerCaller(guard, apiName, origin));
    const authError = missingAclError(requiredAcls, draft, view.caller);
    if (authError !== undefined) {
      const failure = { errorCode: codeOf(authError.error), errorMessage: authError.message ?? "" };
      return Promise.resolve(errorResponse(draft, failure));
    }

    const step = handle(view, draft);
    const committed = this.#commits.commit(step, (error) =>
      errorResponse(draft, commitFailure(error)),
    );
    this.#armExpiry();

    if (origin === undefined || !awaitsMetadata) return committed;
    const author = { principal: origin.principal, clientHost: origin.clientHost, apiName };
    const images = { before: view.image, after: this.#commits.workingImage };
    return committed.then((response) => {
      if (response === step.response)
        guard.auditChanges(author, auditedChanges(step.records, images));
      return response;
    });
  }

  /** Records that a broker's heartbeat connection has closed. */
  onConnectionLost(brokerId: number): void {
    this.#sessions.markDisconnected(brokerId);
  }

  /** Fences a broker whose process has exited. Resolves to whether this call fenced it. */
  fenceExitedBroker(broker: {
    readonly brokerId: number;
    readonly brokerEpoch: number;
  }): Promise<boolean> {
    if (this.#isClosed) return Promise.resolve(false);
    return this.#commits.commit(fenceExitedBroker(this.#view(), broker), () => false);
  }

  #view(caller = new ControllerCaller(allowAllGuard)): ControllerView {
    return {
      caller,
      image: this.#commits.workingImage,
      nextOffset: this.#commits.nextOffset,
      nowMs: this.#options.runtime.clock.monotonicMs(),
      config: this.#config,
      sessions: this.#sessions,
      random: this.#random,
      crypto: this.#options.runtime.crypto,
      voter: () => this.#voter(),
    };
  }

  #voter(): SingleVoter {
    const { log, runtime, directoryId, config } = this.#options;
    return {
      nodeId: config.nodeId,
      directoryId,
      epoch: log.epoch,
      endOffset: log.endOffset,
      listeners: log.quorum.voters?.[0]?.endpoints ?? [],
      nowMs: runtime.clock.nowMs(),
    };
  }

  #onCommitted(delta: MetadataDelta): void {
    for (const listener of this.#listeners) listener(delta);
  }

  /** Writes the bootstrap records in a metadata transaction, as Kafka does, but in one batch. */
  async #bootstrap(): Promise<void> {
    const { bootstrapRecords } = this.#options;
    const hasElr = bootstrapRecords.some(
      ({ type, record }) =>
        type === "FeatureLevelRecord" &&
        record.name === ELIGIBLE_LEADER_REPLICAS &&
        record.featureLevel > 0,
    );
    const records = [
      draftRecord("BeginTransactionRecord", 0, { name: "Bootstrap records" }),
      ...bootstrapRecords,
      ...(hasElr ? minIsrRecords(this.#view()) : []),
      draftRecord("EndTransactionRecord", 0, {}),
    ];
    const outcome = await this.#commits.commit<ErrorName>({ records, response: "NONE" }, (e) => e);
    if (outcome !== "NONE") {
      throw new Error(`the cluster's bootstrap records could not be written: ${outcome}.`);
    }
  }

  /** Arms the single timer for all sessions, to fire by the earliest possible expiry. */
  #armExpiry(delayMsMin = 0): void {
    if (this.#expiryTimer !== undefined || this.#isClosed) return;
    const { clock } = this.#options.runtime;
    const atMs = this.#sessions.nextExpiryMs(this.#commits.workingImage);
    if (atMs === undefined) return;
    const nowMs = clock.monotonicMs();
    const checkMs = Math.min(atMs - nowMs, this.#config.sessionTimeoutMs / CHECKS_PER_SESSION);
    // Add 1 ms, because a session is still valid at exactly its expiry time.
    const delayMs = Math.max(delayMsMin, checkMs) + 1;
    this.#expiryTimer = scheduleExpiry(clock, delayMs, () => {
      this.#expiryTimer = undefined;
      this.#sessions.extendForPause({ fromMs: nowMs + delayMs, toMs: clock.monotonicMs() });
      if (!this.#isClosed) this.#fenceExpired();
    });
  }

  #fenceExpired(): void {
    const { logger } = this.#options;
    const step = fenceExpired(this.#view());
    this.#commits
      // A full disk rolls back the fencing, so retry later.
      .commit(step, (): undefined => {
        this.#armExpiry(FULL_DISK_RETRY_MS);
      })
      .then((brokerId) => {
        if (brokerId === undefined) return;
        logger.warn(
          `Fencing broker ${brokerId}: no heartbeat for ${this.#config.sessionTimeoutMs} ms ` +
            "(broker.session.timeout.ms).",
        );
      })
      .catch(() => {
        // A log failure has already been reported through `onFailure`.
      });

    this.#armExpiry();
  }

  #armSnapshots(): void {
    const { runtime } = this.#options;
    this.#snapshotTimer = runtime.clock.schedule(SNAPSHOT_CHECK_MS, () => {
      void this.#snapshot().then(() => {
        if (!this.#isClosed) this.#armSnapshots();
      });
    });
  }

  async #snapshot(): Promise<void> {
    const { log, logger, onFailure } = this.#options;
    try {
      await log.snapshotWhenDue(this.image);
      this.#isSnapshotPostponed = false;
    } catch (error) {
      if (isDiskError(error) && error.code === "ENOSPC") {
        if (!this.#isSnapshotPostponed)
          logger.warn("The disk is full: no metadata snapshot is written until space is freed.");
        this.#isSnapshotPostponed = true;
      } else {
        onFailure(error);
      }
    }
  }
}
