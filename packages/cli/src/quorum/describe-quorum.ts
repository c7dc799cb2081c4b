import type { Io } from "../io.ts";
import { controllerSettings } from "../secure/secure-quorum.ts";
import type { Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { quorumMembers, type QuorumMember } from "./quorum-members.ts";
import type { DescribeOptions } from "./quorum-options.ts";
import { withLeader } from "./with-leader.ts";

const columns: readonly Column<QuorumMember>[] = [
  { title: "NODE", isNumber: true, cell: ({ nodeId }) => nodeId },
  { title: "ROLE", cell: ({ role }) => role },
  { title: "ADDRESS", cell: ({ address }) => address ?? "-" },
  { title: "BEHIND", isNumber: true, cell: ({ lag }) => lag ?? "-" },
  {
    title: "LAST-FETCH",
    isNumber: true,
    cell: ({ silentMs }) => (silentMs === null ? "-" : `${(silentMs / 1_000).toFixed(1)} s ago`),
  },
];

/** Runs `quorum describe`. Returns 0 if the quorum has a leader. */
export async function describeQuorum(
  { controllers, json, ...authOptions }: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const settings = await controllerSettings(authOptions, services);
  return withLeader(services, { controllers, settings }, ({ clusterId, quorum }) => {
    const { leaderId, leaderEpoch, highWatermark } = quorum;
    const members = quorumMembers(quorum);
    if (json) io.out(JSON.stringify({ clusterId, leaderId, leaderEpoch, highWatermark, members }));
    else {
      io.out(
        `Cluster ${clusterId}: leader ${leaderId}, epoch ${leaderEpoch}, high watermark ${highWatermark}.`,
      );
      for (const line of table(columns, members)) io.out(line);
    }
    return 0;
  });
}
