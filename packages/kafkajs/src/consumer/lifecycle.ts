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
export interface Start {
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
  current: Start | undefined;
  readonly #link: ClusterLink;
  readonly #settings: ConsumerSettings;
  readonly #groupId: string;
  readonly #skipped: SkippedOffsets;
  readonly #assigners: readonly Assigner[];
  /** Aborts when the application stops or runs the consumer, which cancels any pending restart. */
  #restarts = new AbortController();
  /** The restart that a CRASH event has announced. Cleared when the consumer starts again. */
  #announced: { readonly delayMs: number; readonly config: ConsumerRunConfig } | undefined;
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
    return this.#restarts.signal.aborted ? undefined : this.#nextFlowControl;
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

    if (this.#restarts.signal.aborted) this.#nextFlowControl = undefined;
    this.#restarts.abort();
    this.#restarts = new AbortController();
    await this.#start({ ...config }, this.#restarts.signal);
  }

  async stop(): Promise<void> {
    this.#stopCount += 1;
    this.#restarts.abort();
    this.current?.group?.dispatcher.limitWaitForCaller();
    await this.#stopCurrent();
  }

  async disconnect(): Promise<void> {
    await this.stop();
    this.#close();
  }

  async #start(config: ConsumerRunConfig, restarts: AbortSignal): Promise<void> {
    const flowControl = this.#nextFlowControl ?? new FlowControl();
    this.#nextFlowControl = undefined;
    this.#announced = undefined;

    const start: Start = (this.current = { flowControl, stopping: new AbortController() });
    let crashed: Promise<void> | undefined;
    const onCrash = (error: Error): void => {
      if (start.stopped === undefined) crashed = this.#crash(error, config, restarts);
    };
    this.#link.logger.info("Starting", { groupId: this.#groupId });
    start.joined = this.#join(start, config, onCrash).catch((error: unknown) =>
      onCrash(translate(error)),
    );
    await start.joined;
    await crashed;
  }

  async #join(
    start: Start,
    config: ConsumerRunConfig,
    onCrash: (error: Error) => void,
  ): Promise<void> {
    const link = this.#link;
    const cluster = await link.open();
    if (this.#interrupted !== undefined) await this.#commitInterrupted(cluster, start);
    if (start.stopped !== undefined) return;

    const topics = [...this.subscriptions.keys()];
    const settings = {
      ...this.#settings,
      previousMemberId: this.#interrupted?.metadata.memberId,
      assignors: this.#assigners.map((assigner) => assignorOf(assigner, topics)),
      earliestTopics: new Set(topics.filter((topic) => this.subscriptions.get(topic))),
    };
    start.group = new GroupRun({
      link,
      cluster,
      settings,
      topics,
      config,
      flowControl: start.flowControl,
      skipped: this.#skipped,
      onCrash,
    });
    const joined = start.group.start();
    link.events.emit("CONNECT");
    await joined;
  }

  async #commitInterrupted(cluster: Cluster, { stopping: { signal } }: Start): Promise<void> {
    const alive = this.#link.clock.keepAlive();
    try {
      await commitInterrupted(cluster, this.#settings, this.#interrupted!, signal);
    } catch (error) {
      if (signal.aborted) return;
      this.#link.logger.warn("Offsets were not committed, their messages may come again", {
        groupId: this.#groupId,
        error: messageOf(error),
      });
    } finally {
      alive.cancel();
    }
  }

  async #stopCurrent(): Promise<void> {
    const start = this.current;
    if (start === undefined) return;

    start.stopping.abort();
    start.stopped ??= Promise.resolve(start.group?.stop()).then((interrupted) => {
      if (start.group !== undefined) this.#interrupted = interrupted;
      this.current = undefined;
      this.#link.events.emit("STOP");
      this.#link.logger.info("Stopped", { groupId: this.#groupId });
    });
    await start.stopped;
  }

  #close(): void {
    // A listener of STOP may have run the consumer again.
    if (this.current === undefined) this.#link.close();
    this.#link.events.emit("DISCONNECT");
  }

  async #crash(
    error: Error & { retryCount?: number; retryTime?: number },
    config: ConsumerRunConfig,
    restarts: AbortSignal,
  ): Promise<void> {
    const { logger, events, retry } = this.#link;
    const { retryCount, retryTime = retry.options.initialRetryTime, stack } = error;
    const groupId = this.#groupId;
    logger.error(`Crash: ${error.name}: ${error.message}`, { groupId, retryCount, stack });

    const next = (this.#nextFlowControl = new FlowControl());
    await this.#stopCurrent();
    this.#close();

    const restart = mayRestart(error) && (await this.#wantsRestart(error)) && !restarts.aborted;
    if (restart) this.#announced = { delayMs: retryTime, config };
    else if (this.#nextFlowControl === next) this.#nextFlowControl = undefined;
    events.emit("CRASH", { error, groupId, restart });
    if (!restart) return;
    logger.error(`Restarting the consumer in ${retryTime}ms`, { retryCount, retryTime, groupId });
    void this.#startAfter(retryTime, config, restarts);
  }

  #rescheduleRestart(): void {
    if (this.#announced === undefined || !this.#restarts.signal.aborted) return;
    const { delayMs, config } = this.#announced;
    this.#restarts = new AbortController();
    void this.#startAfter(delayMs, config, this.#restarts.signal);
  }

  async #startAfter(
    delayMs: number,
    config: ConsumerRunConfig,
    restarts: AbortSignal,
  ): Promise<void> {
    await this.#link.clock.after(delayMs, restarts).catch(() => {});
    if (!restarts.aborted) await this.#start(config, restarts);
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
