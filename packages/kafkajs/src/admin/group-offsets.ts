import { EARLIEST, LATEST, offsetCommitCall, requestGroupOffsets } from "@naru/client/parts";
import type { Admin } from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { validatedOffset, type OffsetList } from "../consumer/offset-lists.ts";
import { check } from "../errors/check.ts";
import { protocolError, throwFirstError } from "../errors/translate.ts";
import { withCoordinator, type ArgumentOf } from "./brokers.ts";
import { describeGroup } from "./groups.ts";
import { fetchTopicOffsets, partitionsOf } from "./topic-offsets.ts";

export async function fetchOffsets(
  link: ClusterLink,
  { groupId, topics: requested, resolveOffsets = false }: ArgumentOf<"fetchOffsets">,
): ReturnType<Admin["fetchOffsets"]> {
  check(groupId, `Invalid groupId ${groupId}`);
  const names = requested ?? [];
  check(Array.isArray(names), "Expected topics array to be set");

  await link.call((cluster) => cluster.crossCheck.confirmBrokers());
  const lists = await withCoordinator(link, groupId, async (cluster, { nodeId }) => {
    const topics = await Promise.all(
      names.map(async (topic) =>
        (await partitionsOf(cluster, topic)).map((partition) => ({ topic, partition })),
      ),
    );
    const groups = [{ groupId, partitions: topics.length === 0 ? undefined : topics.flat() }];
    const response = (await requestGroupOffsets(cluster, nodeId, { groups })).get(groupId);

    if (response === undefined) throw protocolError("UNKNOWN_SERVER_ERROR");
    throwFirstError([response, ...response.topics.flatMap(({ partitions }) => partitions)]);
    return response.topics.map(({ name, partitions }) => ({
      topic: name,
      partitions: partitions.map((each) => ({
        partition: each.partitionIndex,
        offset: String(each.committedOffset),
        metadata: each.metadata || null,
      })),
    }));
  });

  if (resolveOffsets) await Promise.all(lists.map((list) => resolveAndCommit(link, groupId, list)));
  return lists;
}

export async function resetOffsets(
  link: ClusterLink,
  { groupId, topic, earliest }: ArgumentOf<"resetOffsets">,
): Promise<void> {
  checkNames(groupId, topic);
  const offset = String(earliest ? EARLIEST : LATEST);
  const all = await link.call((cluster) => partitionsOf(cluster, topic));
  await setOffsets(link, {
    groupId,
    topic,
    partitions: all.map((partition) => ({ partition, offset })),
  });
}

export async function setOffsets(
  link: ClusterLink,
  { groupId, topic, partitions: requested }: OffsetList & { groupId: string },
): Promise<void> {
  checkNames(groupId, topic);
  check(requested?.length, "Invalid partitions");
  const partitions = requested.map((each) => {
    const { partition, offset } = validatedOffset({ topic, ...each }, EARLIEST);
    return {
      partitionIndex: partition,
      committedOffset: offset,
      committedMetadata: each.metadata ?? null,
    };
  });

  const { state } = await describeGroup(link, groupId);
  check(
    state === "Empty" || state === "Dead",
    `The consumer group must have no running instances, current state: ${state}`,
  );

  const request = {
    groupId,
    memberId: "",
    generationIdOrMemberEpoch: -1,
    topics: [{ name: topic, partitions }],
  };
  await withCoordinator(link, groupId, async (cluster, { nodeId }) => {
    const { topics } = await cluster.requestNode(nodeId, offsetCommitCall, request);
    throwFirstError(topics.flatMap((each) => each.partitions));
  });
}

/** Replaces "-2" (earliest) and "-1" (latest) with actual offsets in the list, and commits them. */
async function resolveAndCommit(
  link: ClusterLink,
  groupId: string,
  list: OffsetList,
): Promise<void> {
  const watermarks = new Map(
    (await fetchTopicOffsets(link, list.topic)).map((each) => [each.partition, each]),
  );
  for (const entry of list.partitions) {
    const { low, high } = watermarks.get(entry.partition)!;
    entry.offset = { [EARLIEST]: low, [LATEST]: high }[entry.offset] ?? entry.offset;
  }
  await setOffsets(link, { groupId, ...list });
}

function checkNames(groupId: string, topic: string): void {
  check(groupId, `Invalid groupId ${groupId}`);
  check(topic, `Invalid topic ${topic}`);
}
