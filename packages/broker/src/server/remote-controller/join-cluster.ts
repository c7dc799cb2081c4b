import { apiCall, type BrokerAddress } from "@naru/connection";
import { apis, TimeoutError } from "@naru/protocol";
import {
  decodeDescribeClusterResponse,
  encodeDescribeClusterRequest,
} from "@naru/protocol/messages/describe-cluster";
import { messageOf, type Logger, type Runtime } from "@naru/runtime";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import { controllerCalls } from "../../controller/controller-calls.ts";
import { CLUSTER_METADATA_TOPIC } from "../../controller/create-topics.ts";
import { DataFolder } from "../data-folder/data-folder.ts";
import type { MetaProperties } from "../data-folder/meta-properties.ts";
import { METADATA_FOLDER } from "../data-folder/partition-folders.ts";
import { metadataLogConfigOf } from "../metadata-log/metadata-snapshots.ts";
import { dataPathOf, type OpenedData } from "../opened-data.ts";
import type { NodeSecurity } from "../security/node-security.ts";
import { checkFeatures, checkNodeId } from "./check-cluster.ts";
import { ControllerAddress } from "./controller-address.ts";
import { FollowedMetadata } from "./followed-metadata.ts";
import { MetadataCopy } from "./metadata-copy.ts";
import { RemoteController } from "./remote-controller.ts";

const describeClusterCall = apiCall(
  { ...apis.DescribeCluster, minVersion: 1 },
  encodeDescribeClusterRequest,
  decodeDescribeClusterResponse,
);
const CONTROLLERS = 2;

/**
 * Opens the folder of a broker whose controllers are elsewhere, and reads the cluster's metadata. A
 * new folder gets the cluster id from the controllers. They are waited for, since after a power cut
 * all start together. A folder that cannot join is refused before anything is written to it.
 */
export async function joinCluster(options: {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  onFailure(error: unknown): void;
}): Promise<OpenedData> {
  const { runtime, logger, settings } = options;
  const { config } = settings;
  const { nodeId, controllerQuorumBootstrapServers: servers } = config;
  const path = dataPathOf(config);
  const address = new ControllerAddress({
    runtime,
    logger,
    nodeId,
    bootstrap: servers.map(addressOf),
    timeoutMs: config.controllerSocketTimeoutMs,
    security: options.security.listeners.toControllers,
  });
  const patiently = patience(address, runtime, config.initialBrokerRegistrationTimeoutMs);
  const { clusterId, endOffset } = await patiently(() => describeCluster(address));
  const node = { runtime, logger, nodeId, clusterId };
  const copy = new MetadataCopy({
    ...node,
    folder: `${path}/${METADATA_FOLDER}`,
    config: metadataLogConfigOf(config),
  });
  const failed = new AbortController();
  const onFailure = (error: unknown): void => {
    failed.abort(error);
    options.onFailure(error);
  };
  const metadata = new FollowedMetadata({ ...node, address, copy, onFailure });
  const approve = async (meta: MetaProperties | undefined): Promise<void> => {
    await metadata.start();
    await patiently(() => metadata.checked(), failed.signal);
    await metadata.applied(endOffset);
    failed.signal.throwIfAborted();
    checkFeatures(metadata.image);
    await checkNodeId(metadata.image, {
      network: runtime.network,
      nodeId,
      directoryId: meta?.directoryId,
    });
  };
  let folder: DataFolder | undefined;
  try {
    folder = await DataFolder.open({ ...node, path, voterEndpoint: null, approve });
    await metadata.keepIn(folder);
    await options.security.start(metadata, { disk: runtime.disk, path });
  } catch (error) {
    await metadata.close();
    folder?.release();
    throw error;
  }
  const controller = new RemoteController(address, metadata);
  const close = (): Promise<void> => {
    options.security.close();
    controller.close();
    return metadata.close();
  };
  return { folder, controller, kraftVersion: () => metadata.kraftVersion, close, abandon: close };
}

/** Returns a function that repeats attempts at the controller until `timeoutMs` from now. */
function patience(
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
        if (clock.monotonicMs() >= deadlineMs) {
          throw new TimeoutError(
            `No controller could be joined within ${timeoutMs} ms ` +
              `(initial.broker.registration.timeout.ms). ${messageOf(cause)}`,
            { cause },
          );
        }
        await address.away(cause);
      }
    }
  };
}

/** Which cluster the controllers are of, and how far its metadata goes. */
async function describeCluster(
  address: ControllerAddress,
): Promise<{ readonly clusterId: string; readonly endOffset: number }> {
  const connection = await address.connect();
  try {
    const { clusterId } = await connection.request(describeClusterCall, {
      includeClusterAuthorizedOperations: false,
      endpointType: CONTROLLERS,
    });
    const partitions = [{ partitionIndex: 0 }];
    const quorum = await connection.request(controllerCalls.describeQuorum, {
      topics: [{ topicName: CLUSTER_METADATA_TOPIC, partitions }],
    });
    return { clusterId, endOffset: quorum.topics[0]?.partitions[0]?.highWatermark ?? 0 };
  } finally {
    connection.close();
  }
}

function addressOf(server: string): BrokerAddress {
  const colon = server.lastIndexOf(":");
  const host = server.slice(0, colon).replace(/^\[(.*)\]$/, "$1");
  return { host, port: Number(server.slice(colon + 1)) };
}
