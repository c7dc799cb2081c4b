import type { Kafka } from "@naru/client";
import { readLayout, withFallback, type PublicAdmin } from "@naru/client/tools";
import { messageOf, type Clock } from "@naru/runtime";
import { metadataVersionOf } from "../feature/metadata-version.ts";
import type { Io } from "../io.ts";
import { nodeIdOf } from "../name-of.ts";
import { partitionsText } from "../reassignment/moves.ts";
import { withKafka, type Services } from "../services.ts";
import type { SafeToStopOptions } from "./broker-options.ts";
import { stopProblems, unreplicatedPartitions, type ClusterHealth } from "./stop-rules.ts";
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
  const { problems, unreplicated } = await withKafka(services, options, (kafka) =>
    readHealth(kafka, services.runtime.clock, id).then(
      (cluster) => ({
        problems: stopProblems(cluster, id),
        unreplicated: unreplicatedPartitions(cluster, id),
      }),
      (error: unknown) => ({
        problems: [`The state of the cluster is unknown. ${messageOf(error)}`],
        unreplicated: [],
      }),
    ),
  );

  if (unreplicated.length > 0 && !options.allowUnreplicated) {
    printProblems(io, id, [
      ...problems,
      ...unreplicated.map((name) => `${name} has no other replica.`),
    ]);
    io.err(
      "Add replicas with 'naru topic alter --replication-factor', or pass --allow-unreplicated " +
        "to accept that partitions with one replica are unavailable while the node is stopped.",
    );
    return 1;
  }

  if (problems.length > 0) {
    printProblems(io, id, problems);
    return 1;
  }

  io.out(`Node ${id} is safe to stop.`);
  if (unreplicated.length > 0)
    io.err(
      `${partitionsText(unreplicated.length)} with one replica will be unavailable, such as ${unreplicated[0]}.`,
    );
  return 0;
}

function printProblems(io: Io, id: number, problems: readonly string[]): void {
  io.err(`Node ${id} is not safe to stop.`);
  for (const problem of problems.slice(0, PRINTED_PROBLEMS_MAX)) io.err(`  ${problem}`);
  if (problems.length > PRINTED_PROBLEMS_MAX)
    io.err(`  ... and ${problems.length - PRINTED_PROBLEMS_MAX} more.`);
}

async function readHealth(kafka: Kafka, clock: Clock, id: number): Promise<ClusterHealth> {
  const admin = kafka.admin();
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
