import { TimeoutError } from "@naru/protocol";
import { advise, isErrorNamed, messageOf, type Logger, type Runtime } from "@naru/runtime";
import { ACLS_NOT_ENFORCED } from "../../config/controller-settings.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import { DataDirectory, type LockedDirectory } from "../data-directory/data-directory.ts";
import { recordAuthorizer } from "../data-directory/last-authorizer.ts";
import type { MetaProperties } from "../data-directory/meta-properties.ts";
import {
  METADATA_COPY_DIRECTORY,
  METADATA_DIRECTORY,
} from "../data-directory/partition-directories.ts";
import { DiskWatch } from "../disk-watch.ts";
import { metadataLogConfigOf } from "../metadata-log/metadata-snapshots.ts";
import { dataPathOf, type OpenedData } from "../opened-data.ts";
import { removeRebuildMarker } from "../quorum-rebuild/rebuild-marker.ts";
import type { NodeSecurity } from "../security/node-security.ts";
import { auditedController } from "./audited-controller.ts";
import { checkNewBrokerAuthorizer } from "./check-authorizer.ts";
import {
  checkFeatures,
  checkNodeId,
  checkNotOwnController,
  checkNotVoterId,
} from "./check-cluster.ts";
import { ControllerAddress } from "./controller-address.ts";
import { requestSettings } from "./describe-settings.ts";
import { findQuorum } from "./find-quorum.ts";
import { FollowedMetadata } from "./followed-metadata.ts";
import { MetadataCopy } from "./metadata-copy.ts";
import { RemoteController } from "./remote-controller.ts";
import { checkClusterId } from "../check-cluster-id.ts";

export interface JoinOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  onFailure(error: unknown): void;
}

/**
 * Opens the data directory of a broker with remote controllers, and fetches the cluster metadata. A
 * new directory gets its cluster id from the controllers. The broker waits for them, because all
 * nodes start together after a power failure. A directory that cannot join is rejected before
 * anything is written to it.
 *
 * A combined node passes `sharedDirectory`, the directory that its controller also uses.
 */
export async function joinCluster(
  options: JoinOptions,
  sharedDirectory?: LockedDirectory & { readonly clusterId: string },
): Promise<OpenedData> {
  const { logger, settings, security } = options;
  const diskWatch = new DiskWatch(options.runtime.clock);
  const runtime = diskWatch.watch(options.runtime);
  const { config } = settings;
  const { nodeId, authorizerClassName: authorizer } = config;
  const path = dataPathOf(config);
  if (sharedDirectory === undefined) await checkNotOwnController(runtime.disk, path, nodeId);
  const { toControllers } = security.listeners;
  const address = new ControllerAddress({ runtime, logger, config, path, security: toControllers });
  const timeoutMs = config.initialBrokerRegistrationTimeoutMs;
  const withRetries = retryingUntilDeadline(address, runtime, timeoutMs);
  const { clusterId, highWatermark, leaderId, voterIds, server } = await withRetries(() =>
    findQuorum(address, sharedDirectory?.clusterId),
  );
  checkClusterId(config, { owner: "the controller", clusterId });

  const node = { runtime, logger, nodeId, clusterId, authorizer };
  const copyName = sharedDirectory === undefined ? METADATA_DIRECTORY : METADATA_COPY_DIRECTORY;
  const logConfig = metadataLogConfigOf(config);
  const copy = new MetadataCopy({ ...node, directory: `${path}/${copyName}`, config: logConfig });
  const failureAbort = new AbortController();
  const onFailure = (error: unknown): void => {
    failureAbort.abort(error);
    options.onFailure(error);
  };
  const replicaId = sharedDirectory === undefined ? nodeId : -1;
  const followed = { ...node, replicaId, address, copy, diskWatch, onFailure };
  const metadata = new FollowedMetadata(followed);

  const approve = async (meta: MetaProperties | undefined): Promise<void> => {
    const isNew = !sharedDirectory && runtime.disk.stat(`${path}/${copyName}`) === undefined;
    if (sharedDirectory === undefined) checkNotVoterId(voterIds, nodeId);
    await metadata.start();
    await withRetries(() => metadata.whenVerified(), failureAbort.signal);
    await metadata.whenApplied(highWatermark);
    failureAbort.signal.throwIfAborted();
    // Check the image too, because Naru's controller does not advertise features that it lacks.
    checkFeatures(new Map(metadata.image.features.levels), server);
    const { network } = runtime;
    await checkNodeId(metadata.image, { network, nodeId, directoryId: meta?.directoryId });
    const describe = () => withRetries(() => requestSettings(address, leaderId));
    if (isNew) await checkNewBrokerAuthorizer(settings, metadata.image, describe);
  };

  let directory: DataDirectory | undefined;
  try {
    directory = await DataDirectory.open({
      ...node,
      path,
      voterEndpoint: null,
      approve,
      held: sharedDirectory,
    });
    await address.persistVoters();
    await recordAuthorizer(runtime.disk, directory, authorizer);
    await metadata.persistIn(directory);
    await removeRebuildMarker(runtime.disk, path);
    await security.start(metadata, { disk: runtime.disk, path });
  } catch (error) {
    await metadata.close();
    diskWatch.close();
    directory?.release();
    throw error;
  }
  return openedData(options, { directory, address, metadata, diskWatch });
}

interface Joined {
  readonly directory: DataDirectory;
  readonly address: ControllerAddress;
  readonly metadata: FollowedMetadata;
  readonly diskWatch: DiskWatch;
}

function openedData(
  { runtime: { clock }, logger, settings: { config }, security }: JoinOptions,
  { directory, address, metadata, diskWatch }: Joined,
): OpenedData {
  if (metadata.image.acls.size > 0 && !security.hasAuthorizer)
    advise({ logger }, "NARU_ACLS_NOT_ENFORCED", ACLS_NOT_ENFORCED);

  const remote = new RemoteController({ address, metadata, diskWatch, clock, config });
  const controller = security.hasAuditFile
    ? auditedController(remote, metadata, security.audit)
    : remote;

  const close = (): Promise<void> => {
    security.close();
    remote.close();
    diskWatch.close();
    return metadata.close();
  };
  const { uncleanElections } = metadata;

  return {
    directory,
    controller,
    uncleanElections,
    diskWatch,
    kraftVersion: () => metadata.kraftVersion,
    close,
    abandon: close,
  };
}

/** Returns a function that retries controller operations until a deadline `timeoutMs` from now. */
function retryingUntilDeadline(
  address: ControllerAddress,
  { clock }: Runtime,
  timeoutMs: number,
): <Result>(attempt: () => Promise<Result>, signal?: AbortSignal) => Promise<Result> {
  const deadlineMs = clock.monotonicMs() + timeoutMs;

  return async (attempt, signal) => {
    for (;;) {
      try {
        return await attempt();
      } catch (cause) {
        signal?.throwIfAborted();
        if (isErrorNamed(cause, "DataFolderError")) throw cause;

        if (clock.monotonicMs() >= deadlineMs) {
          throw new TimeoutError(
            `Could not register with a controller within ${timeoutMs} ms ` +
              `(initial.broker.registration.timeout.ms). ${messageOf(cause)}`,
            { cause },
          );
        }
        await address.backOff(cause);
      }
    }
  };
}
