import { ToolAdmin } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { withCluster, type Services } from "../services.ts";
import { unknownGroupText } from "./find-group.ts";
import type { DeleteOptions } from "./group-options.ts";

/** Runs `group delete`. Returns 0 if every group was deleted. */
export async function deleteGroups(
  options: DeleteOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const outcomes = await withCluster(services, options, (cluster) =>
    new ToolAdmin(cluster).deleteGroups(options.names),
  );

  let exitCode = 0;
  for (const { name, error } of outcomes) {
    if (error === "NONE") {
      io.out(`Deleted group ${name}.`);
      continue;
    }

    exitCode = 1;
    if (error === "GROUP_ID_NOT_FOUND") io.err(unknownGroupText(name));
    else if (error === "NON_EMPTY_GROUP") {
      io.err(
        `Cannot delete group ${name}: it has active members. Run 'naru group members ` +
          `${name}' to list them, and stop them first.`,
      );
    } else io.err(`group ${name}: the broker returned ${error}.`);
  }

  return exitCode;
}
