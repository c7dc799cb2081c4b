import { nextStepText, reasonText, type Cause, type Suspect } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { duration, lagMessages, t, time, waiting, type Text } from "../language/language.ts";
import { HealthBadge, Sparkline } from "../parts/health.tsx";
import { Icon } from "../parts/icon.tsx";
import { link } from "../route.ts";

const causeLabels: Readonly<Record<Cause["kind"], Text>> = {
  recordsLost: "Records deleted unread",
  noMembers: "No members",
  unassigned: "Unassigned partition",
  otherTopics: "Topic no longer consumed",
  openTransaction: "Open transaction",
  rebalances: "Frequent rebalances",
  standsStill: "Stuck at one offset",
  hotPartition: "Hot partition",
  slowMember: "Slow member",
  idleMembers: "More members than partitions",
  rates: "Backlog",
  late: "Backlog",
  noLeader: "Offline partition",
  noAnswer: "Broker not responding",
  fewInSync: "Too few in-sync replicas",
  topicRecreated: "Topic recreated",
  beyondEnd: "Offset past the log end",
  noCommit: "No commits",
  uncommitted: "No commits",
  onlyMarkers: "OK",
  keepsUp: "OK",
};

/** The suspects that are more specific than their cause. */
const suspectLabels: Readonly<Partial<Record<Suspect, Text>>> = {
  newPartitions: "New partition not consumed",
  quota: "Possibly throttled by a quota",
  offByOne: "Last record not committed",
  tooFewMembers: "Consuming too slowly",
  tooFewPartitions: "Consuming too slowly",
  unevenAssignment: "Uneven assignment",
};

/** One row of the overview. It expands to show the evidence and the next steps. */
export function TroubledGroup({ group }: { group: GroupRow }): VNode {
  const { groupId, health, cause, suspects } = group;
  const label = (suspects && suspectLabels[suspects[0]!]) ?? causeLabels[cause.kind];
  const isLossNear = health === "losing" && cause.kind !== "recordsLost";
  const firstLossInMs = isLossNear ? group.firstLossInMs : null;
  const nextStep = nextStepText(group, lagMessages);

  return (
    <details class="troubled">
      <summary>
        <HealthBadge health={health} />
        <strong title={groupId}>{groupId}</strong>
        <span class="waited" title={t("Waiting time")}>
          {waiting(group)}
        </span>
        <span class="trend">
          <Sparkline {...group} />
        </span>
        <span class="cause">
          {t(label)}
          {firstLossInMs !== null && <em>{t("Data loss in {0}", duration(firstLossInMs))}</em>}
        </span>
        <Icon name="expand" />
      </summary>
      <div class="verdict">
        <div>
          <p>{reasonText({ ...group, firstLossInMs }, lagMessages)}</p>
          {nextStep !== undefined && <p class="first-step">{nextStep}</p>}
          <div class="tools">
            <a href={link("groups", groupId)}>{t("Open the group")}</a>
            <small>{t("seen since {0}", time(group.sinceMs))}</small>
          </div>
        </div>
      </div>
    </details>
  );
}
