import { readLayout, withFallback, type PublicAdmin } from "@naru/client/tools";
import { messageOf, type Clock } from "@naru/runtime";
import { metadataVersionOf } from "../feature/metadata-version.ts";
import type { Io } from "../io.ts";
import { nodeIdOf } from "../name-of.ts";
import { withKafka, type Services } from "../services.ts";
import type { SafeToStopOptions } from "./broker-options.ts";
import { stopProblems, type ClusterHealth } from "./stop-rules.ts";
import { confirmedVoterHealth, type VoterHealth } from "./voter-health.ts";

const QUORUM_TIMEOUT_MS = 10_000;
const PRINTED_PROBLEMS_MAX = 10;

/** Runs `broker safe-to-stop`. Returns 0 only if the cluster is known to stay available. */
export async function safeToStop(
  options: SafeToStopOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const id = nodeIdOf(options.id);
  const problems = await withKafka(services, options, (kafka) =>
    readHealth(kafka.admin(), services.runtime.clock, id).then(
      (cluster) => stopProblems(cluster, id),
      (error: unknown) => [`The state of the cluster is unknown. ${messageOf(error)}`],
    ),
  );

  if (problems.length === 0) {
    io.out(`Node ${id} is safe to stop.`);
    return 0;
  }

  io.err(`Node ${id} is not safe to stop.`);
  for (const problem of problems.slice(0, PRINTED_PROBLEMS_MAX)) io.err(`  ${problem}`);
  if (problems.length > PRINTED_PROBLEMS_MAX)
    io.err(`  ... and ${problems.length - PRINTED_PROBLEMS_MAX} more.`);
  return 1;
}

async function readHealth(admin: PublicAdmin, clock: Clock, id: number): Promise<ClusterHealth> {
  const voters = await readVoters(admin, clock);
  const layout = await readLayout(admin);

  const hosted = layout.partitions.filter(({ replicas }) => replicas.includes(id));
  const topics = [...new Set(hosted.map(({ topic }) => topic))];
  const configs = await admin.describeConfigs(topics.map((name) => ({ type: "topic", name })));

  const minIsr = new Map<string, number>();
  for (const { name, entries } of configs) {
    const value = entries.get("min.insync.replicas")?.value;
    if (typeof value === "string") minIsr.set(name, Number(value));
  }

  return { ...layout, voters, minIsr };
}

/** Returns no voters for a ZooKeeper cluster, which has no quorum and no metadata.version. */
async function readVoters(admin: PublicAdmin, clock: Clock): Promise<VoterHealth[]> {
  const voters = admin
    .describeMetadataQuorum({ timeoutMs: QUORUM_TIMEOUT_MS })
    .then((quorum) => confirmedVoterHealth(admin, clock, quorum));
  return withFallback(voters, async (error) => {
    if ((await metadataVersionOf(admin)) > 0) throw error;
    return [];
  });
}
