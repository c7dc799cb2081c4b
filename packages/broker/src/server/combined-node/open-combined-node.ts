/**
 * Starts a combined node: a Naru broker with an Apache Kafka controller beside it.
 *
 *   lock -> (if empty: create or join a cluster) -> start the controller -> it becomes a voter
 *        -> (if new: all others become voters) -> the broker joins the quorum like any other
 *
 * Naru's lock comes first and is held to the end, because Naru rejects a directory that Kafka has
 * locked. Before each launch, Naru hands the record lock on `.lock` to the controller.
 */
import { ConfigError } from "@naru/config";
import { LinkedAbortController } from "@naru/runtime";
import { separateMetadataPath, voterAddress } from "../../config/combined-node.ts";
import { closeDataDirectory } from "../data-directory/close-data-directory.ts";
import type { VoterEndpoint } from "../data-directory/format-directory.ts";
import { listenerAddressOf } from "../network-settings.ts";
import { dataPathOf, type OpenedData } from "../opened-data.ts";
import { addressOf, ControllerAddress } from "../remote-controller/controller-address.ts";
import { joinCluster, type JoinOptions } from "../remote-controller/join-cluster.ts";
import { becomeVoter, untilAllAreVoters } from "./admission.ts";
import { watchIdentity } from "./cluster-identity.ts";
import { checkMetadataLog, readDirectoryState, retirePreviousLog } from "./controller-directory.ts";
import { controllerProperties, type ControllerProperties } from "./controller-properties.ts";
import { untilSpaceForController } from "./controller-space.ts";
import { ControllerSupervisor, type ControllerProcess } from "./controller-supervisor.ts";
import { watchController } from "./controller-watchdog.ts";
import type { NodeContext } from "./node-context.ts";
import { lockDirectories, prepareController } from "./prepare-controller.ts";

/** Runs Apache Kafka's controller. `naru start` passes one to `startBroker`. */
export interface ControllerLauncher {
  /** Aborting it ends a startup that is waiting for other nodes. */
  readonly signal: AbortSignal;
  launch(dataDir: string, properties: ControllerProperties): ControllerProcess;
}

/** Starts the node's controller, and then opens the broker's data. Closing it stops both. */
export async function openCombinedNode(
  options: JoinOptions,
  launcher: ControllerLauncher | undefined,
): Promise<OpenedData> {
  if (launcher === undefined) {
    const problem =
      "A node that is one of several voters needs an Apache Kafka controller beside it, which " +
      "only 'naru start' runs. For a broker without a controller, set process.roles=broker.";
    throw new ConfigError([{ key: "process.roles", problem }]);
  }
  const startupAbort = new LinkedAbortController(launcher.signal);
  const context = await contextOf(options, startupAbort.signal);
  const { runtime, logger, settings, metadataPath } = context;
  const lock = await lockDirectories(context);
  let supervisor: ControllerSupervisor | undefined;
  try {
    context.metrics?.setWaitingFor(`free disk space in ${context.metadataPath}.`);
    await untilSpaceForController(context);
    context.metrics?.setWaitingFor(undefined);
    const state = readDirectoryState(context);
    const identity = await prepareController(context, state);
    for (const path of new Set([context.path, metadataPath]))
      closeDataDirectory(runtime.disk, path);
    const { clusterId } = identity;
    const properties = controllerProperties(settings, { ...context, ...identity });

    let isVoter = false;
    const controller = new ControllerSupervisor({
      clock: runtime.clock,
      logger,
      untilLaunchable: (signal) => untilSpaceForController({ ...context, signal }),
      launch: () => {
        if (isVoter) checkMetadataLog(runtime.disk, metadataPath);
        // Kafka's controller locks its directory itself.
        lock.shareWithChild();
        return launcher.launch(metadataPath, properties);
      },
      onFailure: (error) => (isVoter ? options.onFailure(error) : startupAbort.abort(error)),
    });
    supervisor = controller;
    watchController(context, controller);

    await becomeVoter(context, identity);
    if (!state.hasBrokerData) await untilAllAreVoters(context, clusterId);
    await retirePreviousLog(context);
    isVoter = true;
    controller.enableRestarts();

    const data = await joinCluster(options, { lock, clusterId, isNew: !state.hasBrokerData });
    const stopWatching = watchIdentity(context, clusterId, (error) => options.onFailure(error));
    const close = async (): Promise<void> => {
      stopWatching();
      try {
        await data.close();
      } finally {
        await controller.stop();
      }
    };
    return { ...data, close, abandon: close };
  } catch (error) {
    await supervisor?.stop();
    lock.release();
    throw error;
  }
}

async function contextOf(options: JoinOptions, signal: AbortSignal): Promise<NodeContext> {
  const { runtime, logger, settings, security } = options;
  const { config } = settings;
  const path = dataPathOf(config);
  const { toControllers } = security.listeners;
  const controllers = new ControllerAddress({
    runtime,
    logger,
    config,
    path,
    security: toControllers,
  });
  const endpoint = await endpointOf(options);
  const metadataPath = separateMetadataPath(config) ?? path;
  return { ...options, path, metadataPath, controllers, signal, endpoint };
}

/** As in Kafka, the other nodes use the address in the voter list, if there is one. */
async function endpointOf({ runtime, settings }: JoinOptions): Promise<VoterEndpoint> {
  const { name, host, port } = listenerAddressOf(settings.listeners.advertisedController!);
  const localAddress = voterAddress(settings.config, settings.config.nodeId);
  if (localAddress !== undefined) return { name, ...addressOf(localAddress) };
  return { name, host: host === "" ? await runtime.network.canonicalHostName() : host, port };
}
