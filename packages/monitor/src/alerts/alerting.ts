import { OutageLog } from "@naru/client/tools";
import { exponentialBackoffMs, messageOf, type Clock, type Logger } from "@naru/runtime";
import type { AlertStatus, MonitorStatus } from "../findings.ts";
import { groupFilter } from "../group-filter.ts";
import { matchingAny } from "../group-patterns.ts";
import type { History } from "../history.ts";
import type { MonitorSettings } from "../monitor-options.ts";
import { MINUTE_MS, SECOND_MS } from "../time-units.ts";
import type { ClusterState } from "../state/cluster-state.ts";
import type { GroupState } from "../state/group-state.ts";
import {
  alertText,
  restoredAlertText,
  type AlertMessage,
  type AlertText,
} from "./alert-message.ts";
import { AlertRules, type SentAlert } from "./alert-rules.ts";
import { noAlertReason } from "./no-alert-reason.ts";
import { StoredGroups } from "./stored-groups.ts";

/** Retries for about an hour, so that a rejected message does not block later ones forever. */
const RETRY = { initialMs: SECOND_MS, maxMs: 5 * MINUTE_MS, attempts: 20 };
const WAITING_MESSAGES_MAX = 100;
const CLOSE_MS_MAX = 2 * SECOND_MS;

/** A destination for alerts. */
export interface Receiver {
  /** Used in log messages, so it must not contain secrets. */
  readonly name: string;
  send(message: AlertMessage, signal: AbortSignal): Promise<void>;
}

interface AlertingOptions {
  readonly settings: MonitorSettings;
  readonly receivers: readonly Receiver[];
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Sends alerts in order, with retries and a separate queue for each receiver. */
export class Alerting {
  readonly #options: AlertingOptions;
  readonly #rules = new AlertRules();
  readonly #isMuted: (groupId: string) => boolean;
  readonly #isIncluded: (groupId: string) => boolean;
  readonly #queues: readonly { readonly receiver: Receiver; tail: Promise<void>; length: number }[];
  readonly #closing = new AbortController();
  #history: History | undefined;
  #stored = new StoredGroups();
  /** The last text sent for each alert that is not resolved. */
  #firing = new Map<string | null, AlertText>();
  #storedMs = 0;
  #queuedCount = 0;
  #deliveredCount = 0;

  constructor(options: AlertingOptions) {
    this.#options = options;
    this.#isMuted = matchingAny(options.settings.mute);
    this.#isIncluded = groupFilter(options.settings);
    this.#queues = options.receivers.map((receiver) => ({
      receiver,
      tail: Promise.resolve(),
      length: 0,
    }));
  }

  /** Restores the alert state of an earlier run from a history, and stores future state there. */
  attachHistory(history: History | undefined): void {
    this.#history = history;
    this.#stored = new StoredGroups(history, this.#options.clock.nowMs());
    const sent = JSON.parse(history?.kept("alerts") ?? "[]") as [string | null, SentAlert][];
    for (const [groupId, each] of sent) this.#rules.sent.set(groupId, each);
  }

  /** Restores the groups of an earlier run, so that a restart neither delays nor hides an alert. */
  restoreGroups(clusterState: ClusterState): void {
    this.#stored.restore(clusterState, this.#isIncluded);
  }

  /** Stores the groups for the next run. */
  storeGroups(clusterState: ClusterState): void {
    this.#storedMs = this.#options.clock.nowMs();
    this.#stored.store(clusterState);
  }

  /** Evaluates the alert rules after a poll. Does not wait for receivers. */
  evaluate(clusterState: ClusterState, { isUp, failure }: MonitorStatus): void {
    const { clock, settings } = this.#options;
    const nowMs = clock.nowMs();
    if (isUp && nowMs - this.#storedMs >= MINUTE_MS) this.storeGroups(clusterState);
    if (this.#queues.length === 0) return;

    const groups = [...clusterState.groups.values()].flatMap(({ groupId, summary, outage }) =>
      summary === undefined || this.#isMuted(groupId) ? [] : { summary, outage },
    );
    const alerts = this.#rules.evaluate(
      isUp
        ? { groups, isComplete: clusterState.isListed, skipped: clusterState.skipped }
        : undefined,
      nowMs,
    );
    if (alerts.length === 0) return;

    if (isUp) this.storeGroups(clusterState);
    const { clusterName, publicUrl } = settings;
    const changed = alerts.map((alert) => alertText(alert, failure));
    const unchanged = [...this.#rules.sent]
      .filter(([groupId]) => !changed.some((alert) => alert.groupId === groupId))
      .map(
        ([groupId, { sinceMs }]) =>
          this.#firing.get(groupId) ?? restoredAlertText(groupId, sinceMs),
      );
    const firing = [...changed, ...unchanged].filter(({ isOver }) => !isOver);
    this.#firing = new Map(firing.map((alert) => [alert.groupId, alert]));
    this.#send({ clusterName, publicUrl, nowMs, alerts: changed, unchanged });
  }

  statusOf(group: GroupState): AlertStatus {
    const { groupId, outage } = group;
    const hasReceivers = this.#queues.length > 0;
    if (this.#isMuted(groupId)) return { state: "muted", hasReceivers };
    if (outage !== undefined) return { state: "firing", hasReceivers };

    const dueMs = limitDueMs(group, this.#options.clock.nowMs());
    if (dueMs === undefined) return { state: noAlertReason(group), hasReceivers };
    return { state: "pending", dueMs, hasReceivers };
  }

  /** Waits briefly for pending messages. Undelivered alerts are sent again after a restart. */
  async close(): Promise<void> {
    const timer = this.#options.clock.schedule(CLOSE_MS_MAX, () => this.#closing.abort());
    await Promise.all(this.#queues.map(({ tail }) => tail));
    timer.cancel();
  }

  #send(message: AlertMessage): void {
    const sent = JSON.stringify([...this.#rules.sent]);
    const sequence = (this.#queuedCount += 1);
    for (const queue of this.#queues) {
      queue.length += 1;
      queue.tail = queue.tail.then(async () => {
        const isDelivered =
          queue.length <= WAITING_MESSAGES_MAX && (await this.#deliver(queue.receiver, message));
        queue.length -= 1;
        if (!isDelivered)
          this.#options.logger.error(
            `${queue.receiver.name}: dropped an alert that could not be delivered: ${message.alerts[0]!.title}.`,
          );
        if (!isDelivered || sequence <= this.#deliveredCount) return;
        this.#deliveredCount = sequence;
        this.#history?.keep("alerts", sent);
      });
    }
  }

  async #deliver(receiver: Receiver, message: AlertMessage): Promise<boolean> {
    const { clock, logger } = this.#options;
    const { signal } = this.#closing;
    const { name } = receiver;
    const outages = new OutageLog(logger);

    for (let attempts = 0; attempts < RETRY.attempts && !signal.aborted; attempts += 1) {
      try {
        await receiver.send(message, signal);
        outages.recovered(name);
        return true;
      } catch (error) {
        outages.failed(name, `${name}: ${messageOf(error)} The alert will be retried.`);
        await clock.after(exponentialBackoffMs(attempts, RETRY), signal).catch(() => {});
      }
    }
    return false;
  }
}

/** Uncommitted records are normal, so an alert is pending only in the second half of the limit. */
function limitDueMs(group: GroupState, nowMs: number): number | undefined {
  const { limitTimers, alertAfterMs = Infinity } = group;
  const dueMs = limitTimers?.dueMs;
  if (dueMs === undefined || group.summary!.health === "ok") return undefined;
  return dueMs - nowMs <= alertAfterMs / 2 ? dueMs : undefined;
}
