/**
 * Starts a combined node: a Naru broker with an Apache Kafka controller beside it.
 *
 *   lock -> (if empty: create or join a cluster) -> start the controller -> it becomes a voter
 *        -> (if new: all others become voters) -> the broker joins the quorum like any other
 *
 * Naru's lock comes first and is held to the end, because Naru rejects a directory that Kafka has
 * locked. Kafka cannot see Naru's lock.
 */
import { ConfigError } from "@naru/config";
import { isDiskError, type DiskLock, type Runtime } from "@naru/runtime";
import { checkClusterId } from "../check-cluster-id.ts";
import { lockFolder } from "../data-folder/data-folder.ts";
import type { VoterEndpoint } from "../data-folder/format-folder.ts";
import { listenerAddressOf } from "../network-settings.ts";
import { dataPathOf, type OpenedData } from "../opened-data.ts";
import { addressOf, ControllerAddress } from "../remote-controller/controller-address.ts";
import { joinCluster, type JoinOptions } from "../remote-controller/join-cluster.ts";
import { becomeVoter, untilAllVote } from "./admission.ts";
import { bootstrap } from "./bootstrap.ts";
import {
  checkMetadataLog,
  prepareUsedDirectory,
  readDirectoryState,
  type ControllerIdentity,
  type DirectoryState,
} from "./controller-directory.ts";
import { controllerProperties, type ControllerProperties } from "./controller-properties.ts";
import { untilSpaceForController } from "./controller-space.ts";
import { ControllerSupervisor, type ControllerProcess } from "./controller-supervisor.ts";
import { watchController } from "./controller-watchdog.ts";
import type { NodeContext } from "./node-context.ts";

/** The controller of a node that was killed needs a moment to exit. */
const LOCK_ATTEMPTS = 10;
const LOCK_BACKOFF_MS = 200;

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
  const failed = new AbortController();
  const context = await contextOf(options, AbortSignal.any([launcher.signal, failed.signal]));
  const { runtime, logger, settings, path } = context;
  const lock = await lockWithRetries(runtime, path);
  let supervisor: ControllerSupervisor | undefined;
  try {
    context.metrics?.waitFor(`free disk space in ${context.metadataPath}.`);
    await untilSpaceForController(context);
    context.metrics?.waitFor(undefined);
    const state = readDirectoryState(context);
    const identity = await identityOf(context, state);
    const properties = controllerProperties(settings, { ...context, ...identity });
    let hasVoted = false;
    const controller = new ControllerSupervisor({
      clock: runtime.clock,
      logger,
      untilLaunchable: (signal) => untilSpaceForController({ ...context, signal }),
      launch: () => {
        if (hasVoted) checkMetadataLog(runtime.disk, path);
        return launcher.launch(path, properties);
      },
      onFailure: (error) => (hasVoted ? options.onFailure(error) : failed.abort(error)),
    });
    supervisor = controller;
    watchController(context, controller);
    await becomeVoter(context, identity);
    if (!state.hasBrokerData) await untilAllVote(context);
    hasVoted = true;
    controller.keepRunning();
    const data = await joinCluster(options, { lock, isNew: !state.hasBrokerData });
    const close = async (): Promise<void> => {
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

function identityOf(
  context: NodeContext,
  { meta, isEmpty }: DirectoryState,
): Promise<ControllerIdentity> {
  if (meta === undefined) return bootstrap(context, meta);
  checkClusterId(context.settings.config, { owner: context.path, clusterId: meta.clusterId });
  return isEmpty ? bootstrap(context, meta) : prepareUsedDirectory(context, meta);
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
  return { ...options, path, metadataPath: path, controllers, signal, endpoint };
}

/** As in Kafka, the other nodes use the address in the voter list, if there is one. */
async function endpointOf({ runtime, settings }: JoinOptions): Promise<VoterEndpoint> {
  const { nodeId, controllerQuorumVoters } = settings.config;
  const { name, host, port } = listenerAddressOf(settings.listeners.advertisedController!);
  const own = controllerQuorumVoters.find((voter) => voter.startsWith(`${nodeId}@`));
  if (own !== undefined) return { name, ...addressOf(own.slice(own.indexOf("@") + 1)) };
  return { name, host: host === "" ? await runtime.network.canonicalHostName() : host, port };
}

async function lockWithRetries({ disk, clock }: Runtime, path: string): Promise<DiskLock> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await lockFolder(disk, path);
    } catch (error) {
      if (!isDiskError(error) || error.code !== "LOCKED" || attempt === LOCK_ATTEMPTS) throw error;
      await clock.after(LOCK_BACKOFF_MS);
    }
  }
}
