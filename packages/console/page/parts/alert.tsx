import type { AlertState } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { NONE, duration, t, formatTime, type Text } from "../language/language.ts";

const texts: Readonly<Record<AlertState, readonly [label: Text, explanation: Text]>> = {
  firing: ["Firing", "The alert is firing."],
  pending: ["Pending", "The alert fires at {0} if nothing changes."],
  withinLimit: [
    "After {0}",
    "This group alerts when a record has waited longer than its limit, whether it is running or stopped.",
  ],
  service: ["Enabled", "This group alerts if it stops, stalls or falls behind."],
  muted: ["No: muted", "--mute suppresses this group's alerts."],
  catchingUp: ["No: recovering", "No alert, because the group should catch up within 30 minutes."],
  backfill: [
    "No: backfill",
    "No alert, because the monitor has not yet seen this group keep up after its first hour.",
  ],
  abandoned: ["No: abandoned", "An abandoned group does not alert."],
  neverActive: [
    "No: never seen running",
    "The monitor has never seen this group run. To enable alerts, give it a limit with --alert-after.",
  ],
  noCommits: [
    "No: no commits",
    "A group without commits alerts only for a broker outage or a crash loop.",
  ],
  consoleConsumer: [
    "No: console consumer",
    "A console consumer does not alert when it stops, unless it has run for an hour.",
  ],
  job: [
    "No: periodic job",
    "This group has paused between runs, so it does not alert when it stops. To change that, give it a limit with --alert-after.",
  ],
  shortRun: [
    "Only while running",
    "This group alerts if it stalls or falls behind. It has not run long enough to alert when it stops, unless you set --alert-after.",
  ],
};

export function AlertLabel({ alert, alertAfterMs = 0 }: GroupRow): VNode {
  if (alert === undefined) return <small>{NONE}</small>;

  const label = t(texts[alert.state][0], duration(alertAfterMs));
  if (alert.state === "firing") return <span class="badge bad firing">{label}</span>;
  return alert.state === "pending" ? (
    <span class="badge warn">{label}</span>
  ) : (
    <small>{label}</small>
  );
}

export function AlertExplanation({ alert, alertAfterMs }: GroupRow): VNode | null {
  if (alert === undefined) return null;

  const { state, dueMs = 0, hasReceivers } = alert;
  return (
    <p>
      <strong>{t("Alert")}:</strong> {t(texts[state][1], formatTime(dueMs))}{" "}
      {alertAfterMs !== undefined && t("Limit: {0} (--alert-after).", duration(alertAfterMs))}{" "}
      {!hasReceivers && t("Notifications require 'naru console --alert'.")}
    </p>
  );
}
