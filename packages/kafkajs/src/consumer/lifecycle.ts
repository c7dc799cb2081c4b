import {
  commitInterrupted,
  type Cluster,
  type ConsumerSettings,
  type InterruptedMember,
} from "@naru/client/parts";
import { messageOf } from "@naru/runtime";
import type { Assigner, ConsumerRunConfig } from "../../types/index.js";
import { assignorOf } from "../assigners/partition-assigners.ts";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { translate } from "../errors/translate.ts";
import { mayRestart } from "./failures.ts";
import { GroupRun } from "./group-run.ts";
import { FlowControl } from "./flow-control.ts";
import { SkippedOffsets } from "./skipped-offsets.ts";

/** The state of one `run` call or restart. `group` is set once the consumer is connected. */
export interface RunState {
  readonly flowControl: FlowControl;
  readonly stopping: AbortController;
  group?: GroupRun;
  /** Resolves after the first join, or when the start ends before it. */
  joined?: Promise<void>;
  stopped?: Promise<void>;
}

/** Starts and stops a consumer, and restarts it after a crash. */
export class ConsumerLifecycle {
  /** `fromBeginning` by topic. */
  readonly subscriptions = new Map<string, boolean>();
  /** undefined while the consumer is not running. */
  current: RunState | undefined;
  readonly #link: ClusterLink;
  readonly #settings: ConsumerSettings;
  readonly #groupId: string;
  readonly #skipped: SkippedOffsets;
  readonly #assigners: readonly Assigner[];
  /** Aborts when the application stops or runs the consumer, which cancels any pending restart. */
  #restartAbort = new AbortController();
  /** The restart that a CRASH event has announced. Cleared when the consumer starts again. */
  #pendingRestart: { readonly delayMs: number; readonly config: ConsumerRunConfig } | undefined;
  /** Collects the pauses and seeks between a crash and its restart. */
  #nextFlowControl: FlowControl | undefined;
  /** The member of the previous run, if it could not leave. The next run continues as it. */
  #interrupted: InterruptedMember | undefined;
  #stopCount = 0;

  constructor(link: ClusterLink, settings: ConsumerSettings, assigners: readonly Assigner[]) {
    this.#link = link;
    this.#settings = settings;
    this.#groupId = settings.groupId!;
    this.#assigners = assigners;
    this.#skipped = new SkippedOffsets(link.logger, this.#groupId);
  }

  /** The flow control of the current run or of a pending restart, if there is either. */
  get flowControl(): FlowControl | undefined {
    if (this.current !== undefined) return this.current.flowControl;
    return this.#restartAbort.signal.aborted ? undefined : this.#nextFlowControl;
  }

  /** Applications disconnect and connect in a CRASH listener, and still expect the restart. */
  async connect(): Promise<void> {
    const stopCount = this.#stopCount;
    try {
      await this.#link.open();
    } finally {
      if (stopCount === this.#stopCount) this.#rescheduleRestart();
    }
    this.#link.events.emit("CONNECT");
  }

  async run(config: ConsumerRunConfig): Promise<void> {
    if (this.current !== undefined) {
      this.#link.logger.warn("consumer#run was called, but the consumer is already running", {
        groupId: this.#groupId,
      });
      return;
    }

    if (this.#restartAbort.signal.aborted) this.#nextFlowControl = undefined;
    this.#restartAbort.abort();
    this.#restartAbort = new AbortController();
    await this.#start({ ...config }, this.#restartAbort.signal);
  }

  async stop(): Promise<void> {
    this.#stopCount += 1;
    this.#restartAbort.abort();
    this.current?.group?.dispatcher.limitWaitForCaller();
    await this.#stopCurrent();
  }

  async disconnect(): Promise<void> {
    await this.stop();
    this.#close();
  }

  async #start(config: ConsumerRunConfig, restartSignal: AbortSignal): Promise<void> {
    const flowControl = this.#nextFlowControl ?? new FlowControl();
    this.#nextFlowControl = undefined;
    this.#pendingRestart = undefined;

    const runState: RunState = (this.current = { flowControl, stopping: new AbortController() });
    let crashHandling: Promise<void> | undefined;
    const onCrash = (error: Error): void => {
      if (runState.stopped === undefined) crashHandling = this.#crash(error, config, restartSignal);
    };
    this.#link.logger.info("Starting", { groupId: this.#groupId });
    runState.joined = this.#join(runState, config, onCrash).catch((error: unknown) =>
      onCrash(translate(error)),
    );
    await runState.joined;
    await crashHandling;
  }

  async #join(
    runState: RunState,
    config: ConsumerRunConfig,
    onCrash: (error: Error) => void,
  ): Promise<void> {
    const link = this.#link;
    const cluster = await link.open();
    if (this.#interrupted !== undefined) await this.#commitInterrupted(cluster, runState);
    if (runState.stopped !== undefined) return;

    const topics = [...this.subscriptions.keys()];
    const settings = {
      ...this.#settings,
      previousMemberId: this.#interrupted?.metadata.memberId,
      assignors: this.#assigners.map((assigner) => assignorOf(assigner, topics)),
      earliestTopics: new Set(topics.filter((topic) => this.subscriptions.get(topic))),
    };
    runState.group = new GroupRun({
      link,
      cluster,
      settings,
      topics,
      config,
      flowControl: runState.flowControl,
      skipped: this.#skipped,
      onCrash,
    });
    const joined = runState.group.start();
    link.events.emit("CONNECT");
    await joined;
  }

  async #commitInterrupted(cluster: Cluster, { stopping: { signal } }: RunState): Promise<void> {
    const keepAlive = this.#link.clock.keepAlive();
    try {
      await commitInterrupted(cluster, this.#settings, this.#interrupted!, signal);
    } catch (error) {
      if (signal.aborted) return;
      this.#link.logger.warn("Offsets were not committed, their messages may come again", {
        groupId: this.#groupId,
        error: messageOf(error),
      });
    } finally {
      keepAlive.cancel();
    }
  }

  async #stopCurrent(): Promise<void> {
    const runState = this.current;
    if (runState === undefined) return;

    runState.stopping.abort();
    runState.stopped ??= Promise.resolve(runState.group?.stop()).then((interrupted) => {
      if (runState.group !== undefined) this.#interrupted = interrupted;
      this.current = undefined;
      this.#link.events.emit("STOP");
      this.#link.logger.info("Stopped", { groupId: this.#groupId });
    });
    await runState.stopped;
  }

  #close(): void {
    // A listener of STOP may have run the consumer again.
    if (this.current === undefined) this.#link.close();
    this.#link.events.emit("DISCONNECT");
  }

  async #crash(
    error: Error & { retryCount?: number; retryTime?: number },
    config: ConsumerRunConfig,
    restartSignal: AbortSignal,
  ): Promise<void> {
    const { logger, events, retry } = this.#link;
    const { retryCount, retryTime = retry.options.initialRetryTime, stack } = error;
    const groupId = this.#groupId;
    logger.error(`Crash: ${error.name}: ${error.message}`, { groupId, retryCount, stack });

    const next = (this.#nextFlowControl = new FlowControl());
    await this.#stopCurrent();
    this.#close();

    const restart =
      mayRestart(error) && (await this.#wantsRestart(error)) && !restartSignal.aborted;
    if (restart) this.#pendingRestart = { delayMs: retryTime, config };
    else if (this.#nextFlowControl === next) this.#nextFlowControl = undefined;
    events.emit("CRASH", { error, groupId, restart });
    if (!restart) return;
    logger.error(`Restarting the consumer in ${retryTime}ms`, { retryCount, retryTime, groupId });
    void this.#startAfter(retryTime, config, restartSignal);
  }

  #rescheduleRestart(): void {
    if (this.#pendingRestart === undefined || !this.#restartAbort.signal.aborted) return;
    const { delayMs, config } = this.#pendingRestart;
    this.#restartAbort = new AbortController();
    void this.#startAfter(delayMs, config, this.#restartAbort.signal);
  }

  async #startAfter(
    delayMs: number,
    config: ConsumerRunConfig,
    restartSignal: AbortSignal,
  ): Promise<void> {
    await this.#link.clock.after(delayMs, restartSignal).catch(() => {});
    if (!restartSignal.aborted) await this.#start(config, restartSignal);
  }

  async #wantsRestart(error: Error): Promise<boolean> {
    const { restartOnFailure } = this.#link.retry.options;
    try {
      return !restartOnFailure || (await restartOnFailure(error));
    } catch (thrown) {
      this.#link.logger.error(
        'Caught error when invoking user-provided "restartOnFailure" callback. Defaulting to restarting.',
        { error: messageOf(thrown), cause: error.message, groupId: this.#groupId },
      );
      return true;
    }
  }
}
