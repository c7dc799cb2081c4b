import type { OffsetQuery } from "@naru/client";
import { MINUTE_MS, type GroupLag, type LagHistory } from "@naru/monitor/words";
import type { GroupRow, PlannedOffset } from "../api.ts";
import type { Call } from "../call.ts";
import { IN_TIME } from "../caller.ts";
import { refusal } from "../input.ts";

export function groups({ view }: Call): GroupRow[] {
  return view.summaries().map(({ topics: _topics, ...row }) => row);
}

export function group({ view, input }: Call): GroupLag {
  return view.group(input.text("group")) ?? noGroup(input.text("group"));
}

export function history({ view, input, monitor }: Call): LagHistory {
  const [groupId, topic] = [input.text("group"), input.text("topic")];
  const { isWhole } = view.viewedGroup(groupId) ?? noGroup(groupId);
  if (topic === "" ? !isWhole : view.topic(topic) === undefined) {
    throw refusal(
      403,
      "You lack the right DESCRIBE on a topic of this history. Choose one that you may see.",
    );
  }
  return smoothed(monitor.history(groupId, { topic, spanMs: input.integer("spanMs") }));
}

/** Rates over the last minute: one look sees two commits and the next three, which says nothing. */
function smoothed({ stepMs, points }: LagHistory): LagHistory {
  const count = Math.ceil(MINUTE_MS / stepMs);
  const meanAt = (index: number, field: "inPerSecond" | "outPerSecond"): number | null => {
    const near = points
      .slice(Math.max(0, index + 1 - count), index + 1)
      .filter(({ timeMs }) => points[index]!.timeMs - timeMs < MINUTE_MS);
    const rates = near.flatMap((point) => point[field] ?? []);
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

/** Where a reset would put the group's offsets, each within its partition. It changes nothing. */
export async function resetPlan({ input, caller: { admin } }: Call): Promise<PlannedOffset[]> {
  const to = input.choice("to", ["earliest", "latest", "time", "offset", "shift"]);
  const [topic, partition, value] = [
    input.text("topic"),
    input.optionalInteger("partition"),
    input.integer("value"),
  ];
  const commits = await admin.listConsumerGroupOffsets(input.text("group"), IN_TIME);
  const committedAt = new Map(
    commits.map((each) => [`${each.topic}-${each.partition}`, each.offset]),
  );
  const names = topic === "" ? [...new Set(commits.map((each) => each.topic))].sort() : [topic];
  const places = (await admin.describeTopics(names, IN_TIME))
    .flatMap(({ name, partitions }) =>
      partitions.map((each) => ({
        topic: name,
        partition: each.partition,
        committed: committedAt.get(`${name}-${each.partition}`) ?? null,
      })),
    )
    .filter(
      (each) =>
        each.partition === (partition ?? each.partition) &&
        (to !== "shift" || each.committed !== null),
    );
  if (places.length === 0)
    throw refusal(404, "The group has no such partition, so nothing would change.");
  const offsetsAt = async (spec: OffsetQuery["spec"]): Promise<number[]> =>
    (
      await admin.listOffsets(
        places.map((place) => ({ ...place, spec })),
        IN_TIME,
      )
    ).map(({ offset }) => offset);
  const [starts, ends] = [await offsetsAt("earliest"), await offsetsAt("latest")];
  const times = to === "time" ? await offsetsAt({ timestamp: Math.max(0, value) }) : ends;
  return places.map((place, index) => {
    const endOffset = ends[index]!;
    const time = times[index]! < 0 ? endOffset : times[index]!;
    const wanted = {
      earliest: 0,
      latest: endOffset,
      time,
      offset: value,
      shift: (place.committed ?? 0) + value,
    }[to];
    return { ...place, endOffset, offset: Math.max(starts[index]!, Math.min(wanted, endOffset)) };
  });
}

/** Commits the offsets that a plan has shown. The coordinator refuses while there are members. */
export async function resetOffsets({ input, caller }: Call): Promise<null> {
  const groupId = input.text("group");
  const [described] = await caller.admin.describeConsumerGroups([groupId], IN_TIME);
  if (described!.members.length > 0)
    throw refusal(409, `Group ${groupId} has members, expected none. Stop its consumers first.`);
  await caller.admin.alterConsumerGroupOffsets(
    groupId,
    input.list("offsets").map((each) => each.place()),
    IN_TIME,
  );
  return null;
}

function noGroup(groupId: string): never {
  throw refusal(404, `No group is named '${groupId}', or you lack the right DESCRIBE on it.`);
}
