import type { Clock } from "@naru/runtime";
import { ReplicationThrottle } from "../partition/replication-throttle.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";

/** Creates the replication throttle for the leader side or the follower side. */
export function createThrottle(
  side: "leader" | "follower",
  { clock, configs }: { readonly clock: Clock; readonly configs: ClusterConfigs },
): ReplicationThrottle {
  const settingsBySide = {
    leader: {
      rate: () => configs.broker.leaderReplicationThrottledRate,
      replicasOf: (topic: string) => configs.topic(topic).leaderReplicationThrottledReplicas,
    },
    follower: {
      rate: () => configs.broker.followerReplicationThrottledRate,
      replicasOf: (topic: string) => configs.topic(topic).followerReplicationThrottledReplicas,
    },
  };

  return new ReplicationThrottle({
    ...settingsBySide[side],
    clock,
    nodeId: configs.broker.nodeId,
    sampleSeconds: configs.broker.replicationQuotaWindowSizeSeconds,
    sampleCount: configs.broker.replicationQuotaWindowNum,
  });
}
