import { ELIGIBLE_LEADER_REPLICAS, hasAuthorizer } from "@naru/broker/tools";
import { randomUuid } from "@naru/protocol";
import { KafkaControllers, type QuorumContext } from "./kafka-controllers.ts";
import { allocateControllers } from "./allocate-controllers.ts";
import type { StartOptions } from "./quorum-options.ts";
import { leaderHasAuthorizer } from "./quorum-settings.ts";
import { completeMigration, oldNodeIn, migrateMetadata } from "./migrate-metadata.ts";

/** Creates the data directories of this machine's controllers, unless they already exist. */
export async function prepareQuorum(context: QuorumContext, options: StartOptions): Promise<void> {
  const { directory } = context;
  await completeMigration(context);
  if (directory.plan.stage !== "preparing") return checkFlagsMatchPlan(context, options);
  await directory.clear();
  if (options.join !== undefined) return prepareJoining(context, options);
  if (options.from === undefined) return prepareNewCluster(context, options);
  await migrateMetadata(context, options, options.from);
  await completeMigration(context);
}

async function prepareNewCluster(context: QuorumContext, options: StartOptions): Promise<void> {
  const { kafka, directory, services } = context;
  const clusterId = randomUuid(services.runtime.random);
  const first = await allocateControllers(context, options, { clusterId, takenIds: [] });
  // Naru brokers do not support streams groups, which Kafka enables from 4.2.
  const args = /^4\.[01]\./.test(kafka.version)
    ? ["--feature", `${ELIGIBLE_LEADER_REPLICAS}=1`]
    : ["--feature", "streams.version=0"];
  // Brokers of earlier Naru releases cannot read the metadata of Kafka 4.4.
  if (!/^4\.[0-3]\./.test(kafka.version)) args.push("--release-version", "4.3");
  const file = new KafkaControllers(context, [first]).writeProperties(first);
  await kafka.format(file, clusterId, ["--standalone", ...args]);
  await directory.save({ stage: "prepared" });
}

async function prepareJoining(context: QuorumContext, options: StartOptions): Promise<void> {
  context.io.err(`Requesting a node ID from the quorum at ${context.join}.`);
  const remoteQuorum = new KafkaControllers(context, []);
  const { clusterId, quorum, canAddVoters } = await remoteQuorum.retryOnLeader(
    "that quorum",
    (leader) => leader,
  );
  if (!canAddVoters) {
    throw new Error(
      `Cannot join ${context.join}: it is a Naru controller or a static quorum (kraft.version ` +
        "0), which cannot add voters. Migrate a Naru controller with 'naru quorum start " +
        "--from DIR'. Upgrade a static quorum with 'kafka-features.sh upgrade --feature " +
        "kraft.version=1'.",
    );
  }

  const mustCheckAuthorizer = !options.allowNoAuthorizer && !hasAuthorizer(context.properties);
  if (
    mustCheckAuthorizer &&
    (await remoteQuorum.retryOnLeader("that quorum", ({ admin }) => leaderHasAuthorizer(admin)))
  ) {
    throw new Error(
      `The quorum at ${context.join} has an authorizer, but this controller has none, so ACLs would ` +
        "not be enforced while it leads. Set the same authorizer.class.name and super.users " +
        "with --set, or add --allow-no-authorizer.",
    );
  }

  const takenIds = [...quorum.voters, ...quorum.observers].map(({ replicaId }) => replicaId);
  await allocateControllers(context, options, { clusterId, takenIds });
  await context.directory.save({ stage: "configured" });
}

/** Throws if the flags describe a different quorum from the one stored in the directory. */
function checkFlagsMatchPlan({ directory, services }: QuorumContext, options: StartOptions): void {
  const { runtime } = services;
  const { clusterId, host, controllers } = directory.plan;
  const throwMismatch = (found: string, expected: string): never => {
    throw new Error(
      `${directory.path}: found ${found}, expected ${expected}. Use the options that this ` +
        "directory was created with, or choose another --data-dir.",
    );
  };
  const { port } = controllers[0]!;
  const requested = `${options.host ?? host}:${options.port ?? port}`;
  if (requested !== `${host}:${port}`) throwMismatch(`a controller at ${host}:${port}`, requested);
  // The --from directory may no longer exist if its broker has been removed.
  const sourceNode = options.from === undefined ? undefined : oldNodeIn(runtime, options.from);
  if (sourceNode !== undefined && sourceNode.clusterId !== clusterId) {
    throwMismatch(
      `the quorum of cluster ${clusterId}`,
      `${sourceNode.clusterId} as in ${options.from}`,
    );
  }
}
