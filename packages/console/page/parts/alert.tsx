import type { AlertState } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { NONE, t, formatTime, type Text } from "../language/language.ts";

const texts: Readonly<Record<AlertState, readonly [label: Text, explanation: Text]>> = {
  firing: ["Firing", "The alert is firing."],
  pending: ["Pending", "The alert fires at {0} if nothing changes."],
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
    "The monitor has never seen this group run. If it is a service, add it to --always-alert.",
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
    "This group has paused between runs, so it does not alert when it stops. If it is a service, add it to --always-alert.",
  ],
  shortRun: [
    "No: short run",
    "This group has not run long enough to alert when it stops. If it is a service, add it to --always-alert.",
  ],
};

export function AlertLabel({ alert }: GroupRow): VNode {
  if (alert === undefined) return <small>{NONE}</small>;

  const label = t(texts[alert.state][0]);
  if (alert.state === "firing") return <span class="badge bad firing">{label}</span>;
  return alert.state === "pending" ? (
    <span class="badge warn">{label}</span>
  ) : (
    <small>{label}</small>
  );
}

export function AlertExplanation({ alert }: GroupRow): VNode | null {
  if (alert === undefined) return null;

  const { state, dueMs = 0, hasReceivers } = alert;
  return (
    <p>
      <strong>{t("Alert")}:</strong> {t(texts[state][1], formatTime(dueMs))}{" "}
      {!hasReceivers && t("Notifications require 'naru console --alert'.")}
    </p>
  );
}
