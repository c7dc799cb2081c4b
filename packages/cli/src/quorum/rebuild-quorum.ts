import { resolve } from "node:path";
import { planRebuild, rebuildQuorum, type RebuildPlan } from "@naru/broker/tools";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { preserveFileOwner } from "../preserve-file-owner.ts";
import type { Services } from "../services.ts";
import { quoteArgument } from "../shell.ts";
import { votersOfFlag } from "../start/voters.ts";
import type { RebuildOptions } from "./rebuild-options.ts";
import { rebuildReport } from "./rebuild-report.ts";

/** Runs `quorum rebuild`, which works on the files of a stopped node. */
export async function rebuild(
  options: RebuildOptions,
  { runtime, commandName }: Services,
  io: Io,
): Promise<number> {
  const { voters = "", dataDir, metadataDir = dataDir, join, allowNoAuthorizer } = options;
  const request = {
    path: resolve(dataDir),
    metadataPath: resolve(metadataDir),
    voters: votersOfFlag(voters),
    from: options.from.map((each) => resolve(each)),
    join,
    allowNoAuthorizer,
  };
  const print = (plan: RebuildPlan): void => {
    for (const line of rebuildReport(plan)) io.out(line);
  };

  if (options.dryRun) {
    print(await planRebuild(runtime, request));
    return 0;
  }

  const rebuilt = await rebuildQuorum(
    preserveFileOwner(runtime, request.path),
    request,
    async (plan) => {
      print(plan);
      return options.yes || isConfirmed("This node will permanently leave its old quorum.", io);
    },
  );
  if (rebuilt === undefined) {
    io.err("The quorum was not rebuilt.");
    return 1;
  }

  const { clusterId, archives } = rebuilt;
  io.out(`This node now belongs to cluster ${clusterId}.`);
  io.out(`Its old metadata is kept in ${archives.join(" and ")}.`);
  if (join === undefined) {
    io.out("On each other node that still has its data, run this with that node's --data-dir:");
    io.out(`  ${commandName} quorum rebuild --voters ${quoteArgument(voters)} --join ${clusterId}`);
  }
  io.out(
    "Start all nodes when each one is rebuilt or has a new disk. Update CLUSTER_ID if you set it.",
  );
  return 0;
}
