import {
  beyondEndError,
  clusterBehind,
  comparePartitions,
  findShareGroup,
  planOffsetReset,
  type ResetTarget,
} from "@naru/client/tools";
import { MINUTE_MS, type GroupLag, type LagHistory } from "@naru/monitor/words";
import type { GroupRow, PlannedOffset } from "../api.ts";
import type { HandlerContext } from "../handler-context.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import { httpError } from "../input.ts";
import { requireLeaders } from "../require-leaders.ts";

/** Lists the groups with a firing alert, then those with a pending one, then the others. */
export function groups(call: HandlerContext): GroupRow[] {
  const urgency = ({ alert }: GroupRow): number =>
    ["pending", "firing"].indexOf(alert?.state ?? "");
  return call.view
    .summaries()
    .map(({ topics: _topics, ...row }) => ({ ...row, alert: alertOf(row.groupId, call) }))
    .sort((a, b) => urgency(b) - urgency(a));
}

export function group(call: HandlerContext): GroupLag & GroupRow {
  const groupId = call.input.text("group");
  return {
    ...(call.view.group(groupId) ?? throwGroupNotFound(groupId)),
    alert: alertOf(groupId, call),
  };
}

function alertOf(groupId: string, { view, monitor }: HandlerContext): GroupRow["alert"] {
  return view.viewedGroup(groupId)?.isWhole ? monitor.alertStatus(groupId) : undefined;
}

export function history({ view, input, monitor }: HandlerContext): LagHistory {
  const [groupId, topic] = [input.text("group"), input.text("topic")];
  const { isWhole } = view.viewedGroup(groupId) ?? throwGroupNotFound(groupId);
  if (topic === "" ? !isWhole : view.topic(topic) === undefined) {
    throw httpError(
      403,
      "This history includes a topic on which you lack the DESCRIBE permission. Select a topic that you can access.",
    );
  }
  return smoothRates(monitor.history(groupId, { topic, spanMs: input.integer("spanMs") }));
}

/** Averages rates over a trailing minute, because commits do not align with polling intervals. */
function smoothRates({ stepMs, points }: LagHistory): LagHistory {
  const count = Math.ceil(MINUTE_MS / stepMs);
  const meanAt = (index: number, field: "inPerSecond" | "outPerSecond"): number | null => {
    const windowPoints = points
      .slice(Math.max(0, index + 1 - count), index + 1)
      .filter(({ timeMs }) => points[index]!.timeMs - timeMs < MINUTE_MS);
    const rates = windowPoints.flatMap((point) => point[field] ?? []);
    return rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate) / rates.length;
  };
  return {
    stepMs,
    points: points.map((point, index) => ({
      ...point,
      inPerSecond: meanAt(index, "inPerSecond"),
      outPerSecond: meanAt(index, "outPerSecond"),
    })),
  };
}

/** Previews a reset of one topic, or of all topics with a committed offset. It changes nothing. */
export async function resetPlan({ input, caller }: HandlerContext): Promise<PlannedOffset[]> {
  const { admin, kafka } = caller;
  const to = input.choice("to", ["earliest", "latest", "time", "offset", "shift"]);
  const [groupId, topic] = [input.text("group"), input.text("topic")];
  const [partition, value] = [input.optionalInteger("partition"), input.integer("value")];
  const target = { to, offset: value, timestampMs: value, by: value } satisfies ResetTarget;

  const cluster = clusterBehind(kafka);
  const isShareGroup = (await findShareGroup(cluster, groupId, CALL_TIMEOUT)) !== undefined;
  const listOffsets = (): Promise<{ topic: string }[]> =>
    isShareGroup
      ? admin.listShareGroupOffsets(groupId, CALL_TIMEOUT)
      : admin.listConsumerGroupOffsets(groupId, CALL_TIMEOUT);
  const scope = topic === "" ? await listOffsets() : [{ topic }];

  const topics = await admin.describeTopics(
    [...new Set(scope.map((each) => each.topic))],
    CALL_TIMEOUT,
  );
  const partitions = topics.flatMap(({ name, partitions: all }) => {
    const selected = all.filter((each) => each.partition === (partition ?? each.partition));
    requireLeaders(name, selected);
    return selected.map((each) => ({ topic: name, partition: each.partition }));
  });
  if (partitions.length === 0)
    throw httpError(404, "The group has no matching partition to reset.");

  const plan = await planOffsetReset(
    cluster,
    { groupId, partitions, target, isShareGroup },
    CALL_TIMEOUT,
  );
  const beyondEnd = beyondEndError(target, plan);
  if (beyondEnd !== undefined) throw httpError(400, beyondEnd);

  return plan.offsets.map(({ startOffset: _start, oldOffset: _old, metadata, ...planned }) => ({
    ...planned,
    keepsCompleted: metadata !== "",
  }));
}

/** Commits the previewed offsets. Fails if the group has members, or has committed since. */
export async function resetOffsets({ input, caller }: HandlerContext): Promise<null> {
  const { admin, kafka } = caller;
  const groupId = input.text("group");
  const shareGroup = await findShareGroup(clusterBehind(kafka), groupId, CALL_TIMEOUT);
  const described = shareGroup ?? (await admin.describeConsumerGroups([groupId], CALL_TIMEOUT))[0]!;
  if (described.members.length > 0) throwGroupNotEmpty(groupId);

  // Sorted like the plan, so that the indexes correspond.
  const previewed = input
    .list("offsets")
    .toSorted((a, b) => comparePartitions(a.recordLocation(), b.recordLocation()));
  const target = {
    to: "offsets",
    offsets: previewed.map((each) => each.recordLocation()),
  } as const;
  const keepsCompleted = previewed.some((each) => each.differsFrom("keepsCompleted", false));
  const plan = await planOffsetReset(
    clusterBehind(kafka),
    { groupId, partitions: [], target, keepsCompleted, isShareGroup: shareGroup !== undefined },
    CALL_TIMEOUT,
  );
  if (
    plan.offsets.some(({ committed }, index) =>
      previewed[index]!.differsFrom("committed", committed),
    )
  )
    throw httpError(409, `The offsets of group ${groupId} have changed. Preview the reset again.`);

  if (shareGroup === undefined) {
    await admin.alterConsumerGroupOffsets(groupId, plan.offsets, CALL_TIMEOUT);
  } else {
    const startOffsets = plan.offsets.map((each) => ({ ...each, startOffset: each.offset }));
    await admin.alterShareGroupOffsets(groupId, startOffsets, CALL_TIMEOUT);
  }
  return null;
}

/** Deletes a group of any type, with its offsets. Fails if the group has active members. */
export async function deleteGroup({ input, caller, monitor }: HandlerContext): Promise<null> {
  const groupId = input.confirmedName("group");
  try {
    await caller.admin.deleteConsumerGroups([groupId], CALL_TIMEOUT);
  } catch (error) {
    const { code } = ((error as Error).cause ?? error) as { code?: string };
    if (code === "NON_EMPTY_GROUP") throwGroupNotEmpty(groupId);
    if (code === "GROUP_ID_NOT_FOUND") throwGroupNotFound(groupId);
    throw error;
  }

  // The monitor would otherwise show the group as unreachable for a few polls.
  monitor.forget(groupId);
  return null;
}

function throwGroupNotEmpty(groupId: string): never {
  throw httpError(409, `Group ${groupId} has active members. Stop its consumers first.`);
}

function throwGroupNotFound(groupId: string): never {
  throw httpError(
    404,
    `Group '${groupId}' does not exist, or you lack the DESCRIBE permission on it.`,
  );
}
