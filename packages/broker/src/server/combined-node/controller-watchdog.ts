import { LinkedAbortController, messageOf } from "@naru/runtime";
import { restartFamilies } from "../../metrics/quorum-metrics.ts";
import { QuorumMonitor } from "../quorum-monitor.ts";
import { isControllerUnresponsive, logFingerprint, reachableVoters } from "./controller-probes.ts";
import { untilSpaceForController } from "./controller-space.ts";
import { ControllerStores } from "./controller-stores.ts";
import type { ControllerProcess, ControllerSupervisor } from "./controller-supervisor.ts";
import type { NodeContext } from "./node-context.ts";
import { restartStep, type ControllerHealth, type RestartStep } from "./restart-rules.ts";

const CHECK_INTERVAL_MS = 2_000;
/** One check counts for at most this long, so that a pause of this process is not a hang. */
const CHECK_MS_MAX = 7_500;
const HANG_COUNT_RESET_MS = 3_600_000;
const WARNING_INTERVAL_MS = 60_000;

type Activity = Pick<ControllerHealth, "hasStarted" | "idleMs" | "unresponsiveMs">;
const initialActivity: Activity = { hasStarted: false, idleMs: 0, unresponsiveMs: 0 };

/** Watches a controller that has just been launched, until the node or the supervisor stops. */
export function watchController(context: NodeContext, supervisor: ControllerSupervisor): void {
  const { signal } = new LinkedAbortController(context.signal, supervisor.stopSignal);
  context.metrics?.sources.push({ families: () => restartFamilies(supervisor.restartCounts) });
  void new ControllerWatchdog({ ...context, signal }, supervisor).run();
}

/** Collects the observations for `restartStep`, and carries out its result. */
class ControllerWatchdog {
  readonly #context: NodeContext;
  readonly #supervisor: ControllerSupervisor;
  readonly #monitor: QuorumMonitor;
  readonly #stores: ControllerStores;
  #activity = initialActivity;
  #logFingerprint: string | undefined;
  #recentHangCount = 0;
  #lastUnresponsiveMs = 0;
  #nextWarningMs: number | undefined;

  constructor(context: NodeContext, supervisor: ControllerSupervisor) {
    this.#context = context;
    this.#supervisor = supervisor;
    this.#monitor = new QuorumMonitor(context);
    this.#stores = new ControllerStores(context);

    supervisor.onLaunch = () => this.#onLaunched();
    this.#onLaunched();
  }

  async run(): Promise<void> {
    const { logger, signal } = this.#context;

    while (!signal.aborted) {
      await this.#check().catch((error: unknown) => {
        if (!signal.aborted) logger.error(`Could not check the controller. ${messageOf(error)}`);
      });
    }

    this.#monitor.close();
  }

  #onLaunched(): void {
    this.#activity = initialActivity;
    this.#stores.recordLaunch();
  }

  async #check(): Promise<void> {
    const { runtime, signal } = this.#context;
    const sinceMs = runtime.clock.monotonicMs();
    await runtime.clock.after(CHECK_INTERVAL_MS, signal);
    const { runningProcess } = this.#supervisor;
    if (runningProcess === undefined) return;

    let step = await this.#decide(runningProcess, sinceMs);
    if (step.action === "restart" && step.reason === "certificate") {
      // A working controller must not be stopped if it could not be launched again.
      await this.#untilSpaceOrExit(runningProcess);
      step = await this.#decide(runningProcess, runtime.clock.monotonicMs());
    }

    await this.#runStep(step);
  }

  async #decide(running: ControllerProcess, sinceMs: number): Promise<RestartStep> {
    const { settings, signal } = this.#context;
    const activity = await this.#observe(sinceMs);
    const replacement = await this.#observeNewStores();

    signal.throwIfAborted();
    if (running !== this.#supervisor.runningProcess) return { action: "none" };
    this.#activity = activity;

    const { nodeId } = settings.config;
    const recentHangCount = this.#recentHangCount;
    return restartStep({ ...activity, ...replacement, nodeId, recentHangCount });
  }

  /** After an exit, the supervisor waits for space, and uses the same probe file. */
  async #untilSpaceOrExit({ exited }: ControllerProcess): Promise<void> {
    const exit = new LinkedAbortController(this.#context.signal);
    void exited.then(() => exit.abort());
    const { signal } = exit;

    await untilSpaceForController({ ...this.#context, signal })
      .catch((error: unknown) => {
        if (!signal.aborted) throw error;
      })
      .finally(() => exit.unlink());
  }

  async #observe(sinceMs: number): Promise<Activity> {
    const { runtime, settings } = this.#context;
    const { hasStarted, idleMs, unresponsiveMs } = this.#activity;

    const localVoter = this.#monitor.view?.voters.find(
      ({ nodeId }) => nodeId === settings.config.nodeId,
    );
    const isIdle = localVoter?.isInSync !== true && !this.#hasAppended();
    const isUnresponsive =
      (isIdle || !hasStarted) && (await isControllerUnresponsive(this.#context));

    const nowMs = runtime.clock.monotonicMs();
    if (isUnresponsive) this.#lastUnresponsiveMs = nowMs;
    if (nowMs - this.#lastUnresponsiveMs > HANG_COUNT_RESET_MS) this.#recentHangCount = 0;

    const elapsedMs = Math.min(nowMs - sinceMs, CHECK_MS_MAX);
    return {
      hasStarted: hasStarted || !isUnresponsive,
      idleMs: isIdle ? idleMs + elapsedMs : 0,
      unresponsiveMs: isIdle && isUnresponsive ? unresponsiveMs + elapsedMs : 0,
    };
  }

  #hasAppended(): boolean {
    const previous = this.#logFingerprint;
    this.#logFingerprint = logFingerprint(this.#context);
    return this.#logFingerprint !== previous;
  }

  async #observeNewStores(): Promise<
    Pick<ControllerHealth, "hasNewStores" | "quorum" | "reachableIds">
  > {
    const { runtime, security } = this.#context;
    const hasNewStores = this.#stores.areReplaced();
    // The probes must use the new stores, to show that the other voters will accept them.
    if (hasNewStores) security.listeners.reload(security.layers);

    const { view } = this.#monitor;
    if (!hasNewStores || view === undefined)
      return { hasNewStores, quorum: view, reachableIds: [] };

    const probedMs = runtime.clock.monotonicMs();
    const reachableIds = await reachableVoters(this.#context, view);
    const ageMs = view.ageMs + runtime.clock.monotonicMs() - probedMs;
    return { hasNewStores, quorum: { ...view, ageMs }, reachableIds };
  }

  async #runStep(step: RestartStep): Promise<void> {
    const { logger } = this.#context;
    if (step.action === "wait" && step.reason === "majority") return this.#warnOfPendingRestart();

    this.#nextWarningMs = undefined;
    if (step.action !== "restart") return;

    if (step.reason === "hang") {
      const seconds = Math.round(this.#activity.unresponsiveMs / 1_000);
      logger.error(`Restarting the controller, which has not responded for ${seconds} s.`);
      this.#recentHangCount += 1;
    } else logger.warn("Restarting the controller to load its replaced key store or trust store.");

    await this.#supervisor.restart(step.reason);
  }

  /** The first warning is delayed, because a short wait for another voter's restart is normal. */
  #warnOfPendingRestart(): void {
    const { runtime, logger } = this.#context;
    const nowMs = runtime.clock.monotonicMs();
    this.#nextWarningMs ??= nowMs + WARNING_INTERVAL_MS;
    if (nowMs < this.#nextWarningMs) return;

    this.#nextWarningMs = undefined;
    logger.warn(
      "The controller needs a restart to load its replaced key store or trust store. Waiting " +
        "until the other voters that are in sync and accept new connections are a majority. " +
        "Check them with 'naru broker list'. If their certificates have expired, replace the " +
        "certificates and restart all nodes.",
    );
  }
}
