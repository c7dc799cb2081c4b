import { murmur2 } from "@naru/protocol";
import { escapeControls, TextEncoder } from "@naru/runtime";
import { isTrouble, worstFirst, type GroupSummary } from "../findings.ts";
import type { MonitorSettings } from "../monitor-options.ts";
import {
  countText,
  durationText,
  english,
  nextStepText,
  reasonText,
  waitingText,
} from "../messages.ts";
import { isBrokerSide } from "../rules/cause.ts";
import type { Alert } from "./alert-rules.ts";

/** Maximum alerts per Slack message. Slack truncates messages at 40,000 characters. */
const SLACK_ALERTS_MAX = 20;
const TOPICS_NAMED_MAX = 3;
/** Go's zero time, which Alertmanager uses as the end time of a firing alert. */
const NO_END = "0001-01-01T00:00:00Z";

/** The text of one alert, in a form that is common to all receivers. */
export interface AlertText {
  readonly alertname: string;
  readonly groupId: string | null;
  readonly isOver: boolean;
  readonly sinceMs: number;
  readonly title: string;
  readonly why: string;
  /** The suggested next step. Empty if no action is needed. */
  readonly firstStep: string;
  readonly health: string;
}

/** Alerts that are sent together. */
export interface AlertMessage extends Pick<MonitorSettings, "clusterName" | "publicUrl"> {
  readonly nowMs: number;
  /** The alerts that began, changed or were resolved. */
  readonly alerts: readonly AlertText[];
  /** The alerts that were sent earlier and are still firing. */
  readonly unchanged?: readonly AlertText[];
}

/** Returns the text of an alert. `failure` is the reason why the cluster is unreachable. */
export function alertText(
  { change, groupId, sinceMs, summary }: Alert,
  failure: string | null,
): AlertText {
  const isOver = change === "over";
  const shared = { groupId, isOver, sinceMs, why: "", firstStep: "" };

  if (groupId === null) {
    const clusterAlert = { ...shared, alertname: "KafkaClusterSilent" };
    if (isOver) return { ...clusterAlert, health: "ok", title: "Kafka is reachable again" };
    const title = `Kafka is ${change === "reminder" ? "still " : ""}unreachable`;
    return {
      ...clusterAlert,
      health: "unknown",
      title,
      why: `Consumer lag is unavailable: ${failure}`,
      firstStep: english.firstSteps.noAnswer!,
    };
  }

  const lagAlert = { ...shared, alertname: "KafkaConsumerLag" };
  if (summary === undefined)
    return {
      ...lagAlert,
      health: "unknown",
      title: `${groupId} is no longer monitored`,
      why: "The group was deleted, removed from the monitor or muted.",
    };
  return { ...lagAlert, ...groupText(summary, change) };
}

function groupText(
  summary: GroupSummary,
  change: Alert["change"],
): Pick<AlertText, "health" | "title" | "why" | "firstStep"> {
  const { groupId, health, lag, unread } = summary;
  const reason =
    health === "losing" ? summary.reason : reasonText({ ...summary, firstLossInMs: null });
  const adverb = { began: "", worse: "now ", reminder: "still ", over: "" }[change];
  const state = change === "over" ? resolvedState(summary) : firingState(summary);
  const lagText = ` Lag: ${countText(Math.max(lag ?? 0, unread ?? 0))}, waiting: ${waitingText(summary)}.`;
  const title = `${groupId} is ${adverb}${state}`;
  const diagnosis = health === "unknown" ? reason : reason + lagText + lateTopicsText(summary);
  const explanation = diagnosis + limitText(summary, change);

  if (change === "over") return { health, title, why: explanation, firstStep: "" };
  if (health === "catchingUp" && !isBrokerSide(summary.cause))
    return { health: "behind", title, why: explanation, firstStep: english.firstSteps.rates! };

  const firstStep = nextStepText(summary) ?? "";
  return { health: isTrouble(health) ? health : "unknown", title, why: explanation, firstStep };
}

/** A backfill or a periodic job alerts until it has its own limit, so the text names the flag. */
function limitText({ alertAfterMs, cause }: GroupSummary, change: Alert["change"]): string {
  if (alertAfterMs === undefined) return "";

  const text = ` Alert limit: ${durationText(alertAfterMs)}.`;
  if (change === "over" || isBrokerSide(cause) || cause.kind === "recordsLost") return text;
  return `${text} If this wait is expected, raise the limit with --alert-after PATTERN=TIME.`;
}

function lateTopicsText({ topics }: GroupSummary): string {
  const late = topics.filter(({ health }) => isTrouble(health) || health === "catchingUp");
  if (late.length === 0) return "";

  const names = late
    .sort(worstFirst)
    .slice(0, TOPICS_NAMED_MAX)
    .map(({ topic }) => topic);
  const overflowText = late.length > names.length ? ` and ${late.length - names.length} more` : "";
  return ` ${late.length === 1 ? "Topic" : "Topics"}: ${names.join(", ")}${overflowText}.`;
}

function firingState({ health, cause }: GroupSummary): string {
  if (health === "losing")
    return cause.kind === "recordsLost" ? "losing records" : "close to losing records";
  if (isTrouble(health)) return health;

  if (isBrokerSide(cause)) return "affected by an unavailable broker";
  return health === "catchingUp" ? "catching up slowly" : "restarting without a commit";
}

function resolvedState({ health }: GroupSummary): string {
  if (health === "ok") return "ok again";
  return health === "abandoned" ? health : "no longer alerting";
}

/** Returns the body for a Slack incoming webhook. */
export function slackBody(message: AlertMessage): object {
  const { alerts, clusterName, nowMs } = message;
  const paragraphs = alerts.slice(0, SLACK_ALERTS_MAX).map((alert) => {
    const link = linkOf(alert, message);
    const title =
      link === "" ? escapeForSlack(alert.title) : `<${link}|${escapeForSlack(alert.title)}>`;
    const time = `<!date^${Math.floor(alert.sinceMs / 1_000)}^{date_short} {time}|${isoTime(alert.sinceMs)}>`;
    const duration = durationText(nowMs - alert.sinceMs);
    const head = alert.isOver
      ? `:large_green_circle: *${title}* after ${duration}`
      : `:red_circle: *${title}* since ${time} (${duration})`;
    const nextStepLine = alert.firstStep === "" ? "" : `Next step: ${alert.firstStep}`;

    return [`${head}, cluster ${clusterName}`, escapeForSlack(alert.why), nextStepLine]
      .filter((line) => line !== "")
      .join("\n");
  });

  const omittedCount = alerts.length - paragraphs.length;
  return {
    text: [
      ...paragraphs,
      ...(omittedCount > 0 ? [`And ${omittedCount} more. Run 'naru lag' to see all groups.`] : []),
    ].join("\n\n"),
  };
}

/** Returns the text of an alert that was sent before a restart, when its details were lost. */
export function restoredAlertText(groupId: string | null, sinceMs: number): AlertText {
  const reminder = { change: "reminder", groupId, sinceMs, summary: undefined } as const;
  const text = alertText(reminder, "no broker is responding.");
  return groupId === null ? text : { ...text, title: `${groupId} still has an alert`, why: "" };
}

/**
 * Returns a body in Prometheus Alertmanager's webhook format, version 4. As in Alertmanager, it
 * lists every firing alert of the cluster, and its status is `resolved` only if none is firing.
 */
export function webhookBody(message: AlertMessage): object {
  const groupLabels = { cluster_name: message.clusterName };
  const alerts = [...message.alerts, ...(message.unchanged ?? [])].map((alert) => {
    // Labels identify an alert. The health state changes, so it is an annotation.
    const labels = {
      alertname: alert.alertname,
      ...groupLabels,
      ...(alert.groupId === null ? {} : { group: alert.groupId }),
    };
    return {
      status: alert.isOver ? "resolved" : "firing",
      labels,
      annotations: {
        summary: alert.title,
        description: `${alert.why} ${alert.firstStep}`.trim(),
        health: alert.health,
      },
      startsAt: isoTime(alert.sinceMs),
      endsAt: alert.isOver ? isoTime(message.nowMs) : NO_END,
      generatorURL: linkOf(alert, message),
      fingerprint: fingerprintOf(JSON.stringify(labels)),
    };
  });

  return {
    receiver: "naru",
    status: alerts.some(({ status }) => status === "firing") ? "firing" : "resolved",
    alerts,
    groupLabels,
    commonLabels: commonLabels(alerts.map(({ labels }) => labels)),
    commonAnnotations: commonLabels(alerts.map(({ annotations }) => annotations)),
    externalURL: message.publicUrl ?? "",
    version: "4",
    groupKey: `{}:{cluster_name="${message.clusterName}"}`,
    truncatedAlerts: 0,
  };
}

function linkOf({ groupId }: AlertText, { publicUrl }: AlertMessage): string {
  if (publicUrl === undefined) return "";
  return `${publicUrl.replace(/\/$/, "")}/${groupId === null ? "" : `#/groups/${encodeURIComponent(groupId)}`}`;
}

/** Escapes text for Slack. A group id can be `<!channel>` or contain a line feed. */
function escapeForSlack(text: string): string {
  return escapeControls(text)
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;");
}

function commonLabels(all: readonly Readonly<Record<string, string>>[]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(all[0] ?? {}).filter(([key, value]) => all.every((each) => each[key] === value)),
  );
}

/** Returns a fingerprint of 16 hex digits, like Alertmanager's. */
function fingerprintOf(text: string): string {
  const hashHex = (salt: string): string =>
    (murmur2(new TextEncoder().encode(salt + text)) >>> 0).toString(16).padStart(8, "0");
  return hashHex("") + hashHex("-");
}

function isoTime(ms: number): string {
  // oxlint-disable-next-line no-restricted-globals -- only formats a given time
  return new Date(ms).toISOString();
}
