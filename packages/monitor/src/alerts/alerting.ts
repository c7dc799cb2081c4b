import { exponentialBackoffMs, messageOf, type Clock, type Logger } from "@naru/runtime";
import type { MonitorStatus } from "../findings.ts";
import { matchingAny } from "../group-patterns.ts";
import type { History } from "../history.ts";
import type { MonitorSettings } from "../monitor-options.ts";
import { MINUTE_MS, SECOND_MS } from "../time-units.ts";
import type { ClusterState } from "../state/cluster-state.ts";
import type { Life } from "../state/group-state.ts";
import {
  alertText,
  restoredAlertText,
  type AlertMessage,
  type AlertText,
} from "./alert-message.ts";
import { AlertRules, type SentAlert } from "./alert-rules.ts";

/** Retries for about an hour, so that a rejected message does not block later ones forever. */
const RETRY = { initialMs: SECOND_MS, maxMs: 5 * MINUTE_MS, tries: 20 };
const WAITING_MESSAGES_MAX = 100;
const CLOSE_MS_MAX = 2 * SECOND_MS;

/** A destination for alerts. */
export interface Receiver {
  /** Used in log messages, so it must not contain secrets. */
  readonly name: string;
  send(message: AlertMessage, signal: AbortSignal): Promise<void>;
}

/** A group's last active period, with the longest typical commit interval of its partitions. */
type StoredLife = Life & { readonly usualGapMs: number };

interface AlertingParts {
  readonly settings: MonitorSettings;
  readonly receivers: readonly Receiver[];
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Sends alerts in order, with retries and a separate queue for each receiver. */
export class Alerting {
  readonly #parts: AlertingParts;
  readonly #rules = new AlertRules();
  readonly #isMuted: (groupId: string) => boolean;
  readonly #queues: readonly { readonly receiver: Receiver; tail: Promise<void>; length: number }[];
  readonly #closing = new AbortController();
  #history: History | undefined;
  /** Active periods from an earlier run, kept until their groups are monitored. */
  #lives = new Map<string, StoredLife>();
  /** The last text sent for each alert that is not resolved. */
  #firing = new Map<string | null, AlertText>();
  #livesStoredMs = 0;
  #queuedCount = 0;
  #deliveredCount = 0;

  constructor(parts: AlertingParts) {
    this.#parts = parts;
    this.#isMuted = matchingAny(parts.settings.mute);
    this.#queues = parts.receivers.map((receiver) => ({
      receiver,
      tail: Promise.resolve(),
      length: 0,
    }));
  }

  /** Restores the alert state of an earlier run from a history, and stores future state there. */
  attachHistory(history: History | undefined): void {
    this.#history = history;
    this.#lives = new Map(JSON.parse(history?.kept("lives") ?? "[]") as [string, StoredLife][]);
    const sent = JSON.parse(history?.kept("alerts") ?? "[]") as [string | null, SentAlert][];
    for (const [groupId, each] of sent) this.#rules.sent.set(groupId, each);
  }

  /**
   * Restores each group's active period and commit interval from an earlier run, so that a group
   * that stopped before the restart can still raise a `down` alert.
   */
  restoreLives({ groups, skipped, isListed }: ClusterState): void {
    for (const [groupId, { usualGapMs, ...life }] of this.#lives) {
      const waiting = skipped.get(groupId);
      if (waiting !== undefined) waiting.life ??= life;
      else if (isListed) this.#lives.delete(groupId);
      const group = groups.get(groupId);
      if (group === undefined) continue;
      group.life ??= life;
      for (const position of group.positions.values()) position.presumeGap(usualGapMs);
    }
  }

  /** Evaluates the alert rules after a poll. Does not wait for receivers. */
  review(watched: ClusterState, { isUp, failure }: MonitorStatus): void {
    const { clock, settings } = this.#parts;
    const nowMs = clock.nowMs();
    const all = [...watched.groups.values()];
    if (isUp && nowMs - this.#livesStoredMs >= MINUTE_MS) {
      this.#livesStoredMs = nowMs;
      const lives = all.flatMap(({ groupId, life, usualGapMs }) =>
        life === undefined ? [] : [[groupId, { ...life, usualGapMs }]],
      );
      this.#history?.keep("lives", JSON.stringify([...this.#lives, ...lives]));
    }
    if (this.#queues.length === 0) return;
    const groups = all.flatMap(({ groupId, summary, life }) =>
      summary === undefined || this.#isMuted(groupId) ? [] : { summary, life },
    );
    const alerts = this.#rules.review(
      isUp ? { groups, isComplete: watched.isListed, skipped: watched.skipped } : undefined,
      nowMs,
    );
    if (alerts.length === 0) return;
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

  /** Waits briefly for pending messages. Undelivered alerts are sent again after a restart. */
  async close(): Promise<void> {
    const timer = this.#parts.clock.schedule(CLOSE_MS_MAX, () => this.#closing.abort());
    await Promise.all(this.#queues.map(({ tail }) => tail));
    timer.cancel();
  }

  #send(message: AlertMessage): void {
    const sent = JSON.stringify([...this.#rules.sent]);
    const number = (this.#queuedCount += 1);
    for (const queue of this.#queues) {
      queue.length += 1;
      queue.tail = queue.tail.then(async () => {
        const isDelivered =
          queue.length <= WAITING_MESSAGES_MAX && (await this.#deliver(queue.receiver, message));
        queue.length -= 1;
        if (!isDelivered)
          this.#parts.logger.error(
            `${queue.receiver.name}: dropped an alert that could not be delivered: ${message.alerts[0]!.title}.`,
          );
        if (!isDelivered || number <= this.#deliveredCount) return;
        this.#deliveredCount = number;
        this.#history?.keep("alerts", sent);
      });
    }
  }

  async #deliver(receiver: Receiver, message: AlertMessage): Promise<boolean> {
    const { clock, logger } = this.#parts;
    const { signal } = this.#closing;
    for (let tries = 0; tries < RETRY.tries && !signal.aborted; tries += 1) {
      try {
        await receiver.send(message, signal);
        if (tries > 0) logger.warn(`${receiver.name}: recovered.`);
        return true;
      } catch (error) {
        if (tries === 0)
          logger.warn(`${receiver.name}: ${messageOf(error)} The alert will be retried.`);
        await clock.after(exponentialBackoffMs(tries, RETRY), signal).catch(() => {});
      }
    }
    return false;
  }
}
