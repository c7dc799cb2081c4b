import { METADATA_VERSION_UNREGISTER_CONTROLLER } from "@naru/broker/tools";
import { metadataVersionOf } from "../feature/metadata-version.ts";
import type { Io } from "../io.ts";
import { nodeIdOf } from "../name-of.ts";
import { controllerSettings } from "../secure/secure-quorum.ts";
import type { Services } from "../services.ts";
import { quorumMembers } from "./quorum-members.ts";
import type { RemoveOptions } from "./quorum-options.ts";
import { unregisterController } from "./unregister-controller.ts";
import { withLeader } from "./with-leader.ts";

/** Kafka's default controller.quorum.fetch.timeout.ms. A live voter fetches every 500 ms. */
const FETCH_AGE_MS_MAX = 2_000;

/** Runs `quorum remove`. Returns 0 if the controller was removed as a voter or unregistered. */
export async function removeVoter(
  { id, controllers, ...authOptions }: RemoveOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const voterId = nodeIdOf(id);
  const settings = await controllerSettings(authOptions, services);

  return withLeader(services, { controllers, settings }, async ({ admin, clusterId, quorum }) => {
    const voters = quorumMembers(quorum).filter(({ role }) => role !== "observer");
    const voter = voters.find(({ nodeId }) => nodeId === voterId);
    const others = voters.filter((each) => each !== voter);
    const names = others.map(({ nodeId }) => nodeId).join(", ");
    const canUnregister =
      (await metadataVersionOf(admin)) >= METADATA_VERSION_UNREGISTER_CONTROLLER;
    if (voter === undefined) {
      if (canUnregister && (await unregisterController(admin, voterId, io))) return 0;
      io.err(`Node ${voterId} is not a voter. The voters are ${names}.`);
      return 1;
    }

    // Kafka allows this removal, but the quorum could then neither elect a leader nor undo it.
    const running = others.filter(isRunning);
    if (running.length * 2 <= others.length) {
      io.err(
        `Cannot remove controller ${voterId}: only ${running.length} of the ` +
          `${others.length} remaining voters are running, which is not a majority. Remove ` +
          "offline voters or add a new controller first.",
      );
      return 1;
    }

    await admin.removeRaftVoter({ voterId, voterDirectoryId: voter.directoryId }, { clusterId });
    io.out(`Removed controller ${voterId}. The voters are ${names}.`);
    if (!canUnregister) return 0;

    // A running controller would register again immediately.
    if (isRunning(voter)) {
      io.out(`Stop controller ${voterId}, and then run this command again to unregister it.`);
    } else await unregisterController(admin, voterId, io);
    return 0;
  });
}

function isRunning({ silentMs }: { readonly silentMs: number | null }): boolean {
  return silentMs !== null && silentMs <= FETCH_AGE_MS_MAX;
}
