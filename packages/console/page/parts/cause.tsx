import type { Cause, Suspect } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { duration, t, type Text } from "../language/language.ts";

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
  delayed: "Delayed by the listener",
  keepsUp: "OK",
};

/** The suspects that are more specific than their cause. */
const suspectLabels: Readonly<Partial<Record<Suspect, Text>>> = {
  newPartitions: "New partition not consumed",
  quota: "Possibly throttled by a quota",
  hotKey: "Hot key",
  offByOne: "Last record not committed",
  tooFewMembers: "Consuming too slowly",
  tooFewPartitions: "Consuming too slowly",
  unevenAssignment: "Uneven assignment",
};

export function CauseLabel(group: GroupRow): VNode {
  const { health, cause, suspects } = group;
  const label = (suspects && suspectLabels[suspects[0]!]) ?? causeLabels[cause.kind];
  const isLossNear = health === "losing" && cause.kind !== "recordsLost";
  const firstLossInMs = isLossNear ? group.firstLossInMs : null;

  return (
    <>
      {label !== "OK" && t(label)}{" "}
      {firstLossInMs !== null && <em>{t("Data loss in {0}", duration(firstLossInMs))}</em>}
    </>
  );
}
