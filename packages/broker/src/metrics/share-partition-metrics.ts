import type { SharePartition } from "../share-partition/share-partition.ts";
import type { SharePartitions } from "../share-partition/share-partitions.ts";
import { families, labels, type Family, type Sample } from "./prometheus-text.ts";

const ackTypes = {
  Accept: "accept",
  Release: "release",
  Reject: "reject",
  Renew: "renew",
} as const;

/** Returns the metrics of the share sessions and share partitions of a broker. */
export function sharePartitionFamilies(partitions: SharePartitions): Family[] {
  const { sessions, acknowledgedCounts } = partitions;
  const perPartition = (read: (each: SharePartition) => number | undefined) => (): Sample[] =>
    partitions.all().map((each) => {
      const { topic, index } = each.partition;
      return [labels({ group: each.key.groupId, topic, partition: index }), read(each)];
    });

  const kafkaFamilies = families("kafka_server_", {
    sharegroupmetrics_recordacknowledgements_total: [
      "Records that share consumers have acknowledged.",
      () =>
        Object.entries(ackTypes).map(([acktype, type]) => [
          labels({ acktype }),
          acknowledgedCounts[type],
        ]),
    ],
    sharesessioncache_sharesessionscount: ["Open share sessions.", () => sessions.all().length],
    sharesessioncache_sharepartitionscount: [
      "Partitions in all share sessions.",
      () => sessions.all().reduce((sum, session) => sum + session.partitions.size, 0),
    ],
    sharesessioncache_sharesessionevictions_total: [
      "Share sessions that ended because their connection closed.",
      () => sessions.evictionCount,
    ],
    sharepartitionmetrics_inflightmessagecount: [
      "Records between the start offset and the end offset of a share partition.",
      perPartition(({ window }) => window && window.endOffset - window.startOffset),
    ],
    sharepartitionmetrics_inflightbatchcount: [
      "Ranges of in-flight records with the same state.",
      perPartition(({ window }) => window?.runs.length),
    ],
    sharepartitionmetrics_acquisitionlocktimeout_total: [
      "Records whose acquisition lock has expired.",
      perPartition(({ lockTimeoutCount }) => lockTimeoutCount),
    ],
  });

  const naruFamilies = families("naru_", {
    share_delivery_limit_archived_records_total: [
      "Unprocessed records that share groups archived at the delivery limit.",
      () => partitions.exhaustedCount,
    ],
  });

  return [...kafkaFamilies, ...naruFamilies];
}
