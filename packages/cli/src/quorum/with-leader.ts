import { PublicAdmin, type KafkaOptions, type QuorumInfo } from "@naru/client/tools";
import { apis, ZERO_UUID } from "@naru/protocol";
import { isErrorNamed, silentLogger } from "@naru/runtime";
import type { Services } from "../services.ts";

/** Timeout of one call to the leader. It is short, because leadership may have moved. */
const CALL_TIMEOUT_MS = 10_000;

/** The leader of a metadata quorum. */
export interface QuorumLeader {
  readonly admin: PublicAdmin;
  readonly clusterId: string;
  readonly quorum: QuorumInfo;
  /** Whether voters can be added. False for Naru's controller and for a static quorum. */
  readonly canAddVoters: boolean;
}

/** Finds the leader through any of the controllers, and runs `use`. Rejects if there is none. */
export async function withLeader<T>(
  services: Services,
  { controllers, settings }: { readonly controllers: string; readonly settings: KafkaOptions },
  use: (leader: QuorumLeader) => T | Promise<T>,
): Promise<T> {
  const timeouts = { defaultApiTimeoutMs: CALL_TIMEOUT_MS, requestTimeoutMs: CALL_TIMEOUT_MS };
  const options = { ...timeouts, ...settings, logger: silentLogger };
  const cluster = await services.connect(controllers, { ...options, endpoints: "controllers" });

  try {
    const { clusterId, controllerId } = await cluster.refresh([]).catch((error: unknown) => {
      if (!isErrorNamed(error, "ConnectionError")) throw error;
      const advice =
        "Start controllers with 'naru quorum start', or set their address with --controllers.";
      throw new Error(`Cannot reach a controller at ${controllers}. ${advice}`, { cause: error });
    });
    if (controllerId < 0) {
      throw new Error(
        `The quorum at ${controllers} has no leader. A majority of its voters must be running.`,
      );
    }

    const admin = new PublicAdmin(cluster);
    const quorum = await admin.describeMetadataQuorum();
    const { versions } = await cluster.connection(controllerId);
    const supportsVoterChanges =
      versions.has(apis.Vote.key) && quorum.voters[0]?.replicaDirectoryId !== ZERO_UUID;
    return await use({
      admin,
      clusterId: clusterId ?? "",
      quorum,
      canAddVoters: supportsVoterChanges,
    });
  } finally {
    cluster.close();
  }
}
