import { PublicAdmin, type GroupListing } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./group-options.ts";

const columns: readonly Column<GroupListing>[] = [
  { title: "GROUP", cell: ({ groupId }) => groupId },
  { title: "STATE", cell: ({ groupState }) => groupState },
  { title: "TYPE", cell: ({ type }) => type.toLowerCase() },
];

/** Runs `group list`. Returns 0 even if there are no groups. */
export async function listGroups(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const all = await withCluster(services, options, (cluster) =>
    new PublicAdmin(cluster).listGroups(),
  );
  const groups = all.toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1));

  if (options.json) {
    io.out(
      JSON.stringify(
        groups.map(({ groupId, groupState, type, protocol }) => ({
          name: groupId,
          state: groupState,
          type: type.toLowerCase(),
          protocolType: protocol,
        })),
      ),
    );
  } else if (groups.length === 0) {
    io.err("No groups found. A group is created when its first consumer joins.");
  } else {
    for (const line of table(columns, groups)) io.out(line);
  }
  return 0;
}
