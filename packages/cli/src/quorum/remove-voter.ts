import type { Io } from "../io.ts";
import { nodeIdOf } from "../name-of.ts";
import { controllerSettings } from "../secure/secure-quorum.ts";
import type { Services } from "../services.ts";
import { quorumMembers } from "./quorum-members.ts";
import type { RemoveOptions } from "./quorum-options.ts";
import { withLeader } from "./with-leader.ts";

/** Kafka's controller.quorum.fetch.timeout.ms. A voter that runs fetches four times as often. */
const SILENT_MS_MAX = 2_000;

/** `quorum remove`: 0 when the controller was removed. */
export async function removeVoter(
  { id, controllers, ...login }: RemoveOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const voterId = nodeIdOf(id);
  const settings = await controllerSettings(login, services);
  return withLeader(services, { controllers, settings }, async ({ admin, clusterId, quorum }) => {
    const voters = quorumMembers(quorum).filter(({ role }) => role !== "observer");
    const voter = voters.find(({ nodeId }) => nodeId === voterId);
    const others = voters.filter((each) => each !== voter);
    const names = others.map(({ nodeId }) => nodeId).join(", ");
    if (voter === undefined) {
      io.err(`Node ${voterId} is not a voter. The voters are ${names}.`);
      return 1;
    }
    // Kafka would do it, and the quorum could then neither elect a leader nor undo the change.
    const running = others.filter(({ silentMs }) => silentMs !== null && silentMs <= SILENT_MS_MAX);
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
    return 0;
  });
}
