import { setTimeout as sleep } from "node:timers/promises";
import type { NamespacedCluster } from "@naru/harness/network/namespaced-cluster";

/** How long a thawed host stays cut off from its peers, and so keeps its old metadata. */
const STALE_MS = 10_000;

/** A fault of the cluster's victim. The survivors elect a new leader during each. */
export interface Fault {
  readonly about: string;
  inject(cluster: NamespacedCluster): Promise<void> | void;
  end(cluster: NamespacedCluster): Promise<void>;
}

function cutOffFromPeers({ victim, survivors }: NamespacedCluster): Promise<void> {
  const peers = survivors.map(({ host }) => host);
  return victim.host.drop({ from: peers, to: peers });
}

export const faults = {
  frozen: {
    about: "the leader freezes, and responds with its old metadata after the thaw",
    inject: ({ victim }) => victim.host.signal("SIGSTOP"),
    async end(cluster) {
      await cutOffFromPeers(cluster);
      cluster.victim.host.signal("SIGCONT");

      await sleep(STALE_MS);
      await cluster.victim.host.heal();
    },
  },
  isolated: {
    about: "the leader is cut off from its peers, and clients still reach it",
    inject: cutOffFromPeers,
    end: ({ victim }) => victim.host.heal(),
  },
  vanished: {
    about: "the leader's host disappears without resetting its connections, and later restarts",
    inject: ({ victim }) => victim.host.vanish(),
    async end({ victim }) {
      await victim.host.heal();
      victim.launch();
    },
  },
  "one-way": {
    about: "the leader's host receives packets, and all that it sends are dropped",
    inject: ({ victim }) => victim.host.drop({ to: "all" }),
    end: ({ victim }) => victim.host.heal(),
  },
} as const satisfies Record<string, Fault>;
