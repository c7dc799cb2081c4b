import { once } from "node:events";
import { isLoopbackHost, readIdentity, untilSpaceForController } from "@naru/broker/tools";
import { silentLogger } from "@naru/runtime";
import type { Io } from "../io.ts";
import { KafkaHome } from "../local-cluster/kafka-home.ts";
import { addressText } from "../name-of.ts";
import { secureQuorum } from "../secure/secure-quorum.ts";
import type { Services } from "../services.ts";
import { quoteArgument } from "../shell.ts";
import { brokerCommand } from "../start/broker-command.ts";
import { parseKeyValues } from "../topic/key-values.ts";
import { formQuorum } from "./form-quorum.ts";
import { KafkaControllers, type QuorumContext } from "./kafka-controllers.ts";
import { checkPorts } from "./allocate-controllers.ts";
import { prepareQuorum } from "./prepare-quorum.ts";
import { QuorumDirectory, type LocalController } from "./quorum-directory.ts";
import type { StartOptions } from "./quorum-options.ts";
import { checkLastAuthorizer, warnOfUnenforcedAcls } from "./quorum-settings.ts";

/** Keys that this command derives from the quorum plan. --set cannot override them. */
const reservedKeys = new Set([
  "process.roles",
  "node.id",
  "log.dir",
  "log.dirs",
  "metadata.log.dir",
  "listeners",
  "advertised.listeners",
  "controller.listener.names",
  "controller.quorum.voters",
]);

/** Runs `quorum start`. Returns 0 after a stop signal, or 1 once all controllers have exited. */
export async function startQuorum(
  options: StartOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const set = validateFlags(options);
  const kafka = await KafkaHome.find(options.kafkaHome);
  const { settings, properties: securityProperties } = await secureQuorum(options, services);
  const properties = { ...securityProperties, ...set };

  const directory = new QuorumDirectory(services.runtime.disk, options.dataDir);
  const context = { services, io, kafka, directory, properties, settings, join: options.join };

  try {
    if (directory.plan.stage !== "preparing") checkHost(directory.plan.host, options);
    if (!options.allowNoAuthorizer) checkLastAuthorizer(context);
    for (;;) {
      await prepareQuorum(context, options);
      const exitCode = await run(context, options);
      if (exitCode !== undefined) return exitCode;
      io.err("Another controller joined with the same node ID. Retrying with the next ID.");
      await directory.clear();
    }
  } catch (error) {
    if (services.stop.aborted && error === services.stop.reason) return 0;
    throw error;
  } finally {
    directory.release();
  }
}

/** Validates the flags, and returns the properties from --set. */
function validateFlags(options: StartOptions): Readonly<Record<string, string>> {
  const { from, join, host = "localhost", port = 1 } = options;
  if (from !== undefined && join !== undefined) {
    throw new Error(
      "--from and --join cannot be used together. Use --from on the first machine and --join on the others.",
    );
  }
  if (port < 1) throw new Error(`--port: found ${port}, expected a fixed port number.`);
  checkHost(host, options);
  const set = parseKeyValues(options.set);
  if ("wrong" in set) {
    throw new Error(`--set: found '${set.wrong}', expected KEY=VALUE, such as num.partitions=3.`);
  }
  const reservedKey = Object.keys(set.pairs).find((key) => reservedKeys.has(key));
  if (reservedKey === undefined) return set.pairs;
  throw new Error(
    `--set cannot change ${reservedKey}, which this command manages. Use --host, --port or --data-dir.`,
  );
}

function checkHost(host: string, { secure, insecureListen }: StartOptions): void {
  if (isLoopbackHost(host) || secure || insecureListen) return;
  throw new Error(
    `--host ${host} would give other machines full access to this controller without ` +
      "authentication. Add --secure, or accept the risk with --insecure-listen.",
  );
}

/** Runs the controllers. Returns the exit code, or undefined if the node ID was already taken. */
async function run(context: QuorumContext, options: StartOptions): Promise<number | undefined> {
  const { services, io, directory } = context;
  const startableControllers = directory.plan.controllers.filter((each) => mayStart(context, each));
  await checkPorts(context, startableControllers);

  const controllers = new KafkaControllers(context, startableControllers);
  try {
    if (startableControllers.length === 0) return 1;
    await warnOfUnenforcedAcls(context, directory.dataDirOf(startableControllers[0]!));
    for (const each of startableControllers) await untilSpaceFor(context, each);

    io.err(`Starting Apache Kafka ${context.kafka.version}.`);
    controllers.start();
    if (!(await formQuorum(context, controllers))) return undefined;
    if (controllers.processes.size === 0) return 1;

    printBanner(context, controllers, options);
    const exits = Array.from(controllers.processes.keys(), async (nodeId) => {
      const exitMessage = await controllers.describeExit(nodeId);
      if (!services.stop.aborted) io.err(`${exitMessage}\nRun this command again to restart it.`);
    });
    if (!services.stop.aborted)
      await Promise.race([Promise.all(exits), once(services.stop, "abort")]);
    return services.stop.aborted ? 0 : 1;
  } finally {
    if (services.stop.aborted) io.err("Stopping. Send a second signal to exit immediately.");
    await controllers.stop();
  }
}

function untilSpaceFor(
  { services, directory, io }: QuorumContext,
  controller: LocalController,
): Promise<void> {
  return untilSpaceForController({
    runtime: services.runtime,
    logger: { ...silentLogger, error: (line) => io.err(line) },
    signal: services.stop,
    metadataPath: directory.dataDirOf(controller),
  });
}

function mayStart(
  { services, directory, io }: QuorumContext,
  { nodeId, state }: LocalController,
): boolean {
  if (state === "removed") {
    io.err(
      `Skipping controller ${nodeId}: it was removed from the quorum. To add a new ` +
        "controller, use --join with another --data-dir.",
    );
    return false;
  }

  // A voter that lost its data has lost its votes, so it must not rejoin with the same identity.
  const dataDir = directory.dataDirOf({ nodeId });
  if (readIdentity(services.runtime, dataDir) !== undefined) return true;

  io.err(
    `Skipping controller ${nodeId}: its data in ${dataDir} is missing. To replace it, run ` +
      `'naru quorum remove ${nodeId}', then 'naru quorum start --join HOST:PORT' with ` +
      "another --data-dir.",
  );
  return false;
}

function printBanner(
  { services, directory, io }: QuorumContext,
  { processes }: KafkaControllers,
  { from, secure, secureDir }: StartOptions,
): void {
  const { host, controllers, clusterId } = directory.plan;
  const voters = controllers.filter(({ nodeId }) => processes.has(nodeId));
  for (const { nodeId, port } of voters) {
    io.out(
      `controller-${nodeId}  ${addressText({ host, port })}  process ${processes.get(nodeId)?.pid}`,
    );
  }
  io.out(
    `The quorum of cluster ${clusterId} is ready. Its data and logs are in ${directory.path}.`,
  );

  io.out("Start brokers in other terminals. Topic creation fails until three brokers have joined:");
  const controller = { host, port: voters[0]!.port };
  const context = { commandName: services.commandName, secure, secureDir, controller };

  const sourceNode = from === undefined ? undefined : readIdentity(services.runtime, from);
  if (sourceNode !== undefined && !processes.has(sourceNode.nodeId)) {
    io.out(
      `  ${brokerCommand(context, host)} --node-id ${sourceNode.nodeId} --data-dir ${quoteArgument(from!)}`,
    );
  }
  const port = isLoopbackHost(host) ? " --port PORT" : "";
  io.out(`  ${brokerCommand(context)} --node-id ID${port} --data-dir DIR`);
}
