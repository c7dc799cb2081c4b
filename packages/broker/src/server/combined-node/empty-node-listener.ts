/**
 * Lets nodes without metadata recognize each other, on the controller listener and with its TLS and
 * SASL settings. An empty node responds to DescribeCluster with BROKER_NOT_AVAILABLE, the message
 * "unformatted" and its node ID as the controller ID. It supports no Raft request.
 */
import { openConnection, type BrokerConnection } from "@naru/connection";
import { codeOf } from "@naru/protocol";
import {
  decodeDescribeClusterRequest,
  encodeDescribeClusterResponse,
  type DescribeClusterRequest,
  type DescribeClusterResponseDraft,
} from "@naru/protocol/messages/describe-cluster";
import { messageOf } from "@naru/runtime";
import { apiVersionsApi } from "../../apis/api-versions.ts";
import type { AnyApi, Api } from "../../apis/api.ts";
import { saslAuthenticateApi } from "../../apis/sasl-authenticate.ts";
import { saslHandshakeApi } from "../../apis/sasl-handshake.ts";
import { requestTable } from "../../apis/table.ts";
import { emptyImage } from "../../metadata/metadata-image.ts";
import { SocketServer } from "../../network/socket-server.ts";
import { listenerAddressOf, networkLimitsOf } from "../network-settings.ts";
import { addressOf } from "../remote-controller/controller-address.ts";
import { describeControllers } from "../remote-controller/find-quorum.ts";
import { rejectsClusterId } from "../remote-controller/metadata-requests.ts";
import type { PeerReport } from "./bootstrap-rules.ts";
import type { NodeContext } from "./node-context.ts";

const UNFORMATTED = "unformatted";

/** Opens the controller listeners, and reports on them that this node is empty. */
export function listenAsEmptyNode(context: NodeContext): Promise<SocketServer> {
  const { runtime, logger, settings, security } = context;
  const apis: readonly AnyApi[] = [
    reportEmptyApi(settings.config.nodeId),
    saslHandshakeApi(),
    saslAuthenticateApi(),
    apiVersionsApi({ image: () => emptyImage, kraftVersion: () => 0 }, () => apis),
  ];
  return SocketServer.listen({
    runtime,
    logger,
    listeners: settings.listeners.controllerListeners.map(listenerAddressOf),
    table: requestTable(apis),
    limits: networkLimitsOf(settings.config, settings),
    security,
  });
}

/** Requests the state of the node whose controller listener is at this address. */
export async function probePeer(
  context: NodeContext,
  address: string,
  expectedClusterId?: string,
): Promise<PeerReport> {
  const { runtime, security, controllers, signal } = context;
  const { timeoutMs } = controllers;
  const timeouts = { connectTimeoutMs: timeoutMs, requestTimeoutMs: timeoutMs };

  try {
    const options = {
      runtime,
      clientId: "naru",
      ...timeouts,
      ...security.listeners.toControllers(),
    };
    const connection = await openConnection(addressOf(address), options, signal);
    return await reportOf(connection, address, expectedClusterId).finally(() => connection.close());
  } catch (error) {
    return { address, state: "unreachable", problem: messageOf(error) };
  }
}

async function reportOf(
  connection: BrokerConnection,
  address: string,
  expectedClusterId: string | undefined,
): Promise<PeerReport> {
  const { errorCode, errorMessage, clusterId, controllerId } =
    await describeControllers(connection);
  if (errorMessage === UNFORMATTED) return { address, state: "empty", nodeId: controllerId };
  if (errorCode === 0) return { address, state: "formatted", clusterId, leaderId: controllerId };

  // Kafka rejects DescribeCluster until its quorum has had a leader.
  const isOtherCluster =
    expectedClusterId === undefined || (await rejectsClusterId(connection, expectedClusterId));
  return {
    address,
    state: "formatted",
    clusterId: isOtherCluster ? undefined : expectedClusterId,
    leaderId: -1,
  };
}

function reportEmptyApi(nodeId: number): Api<DescribeClusterRequest, DescribeClusterResponseDraft> {
  const response = { throttleTimeMs: 0, clusterId: "", controllerId: nodeId, brokers: [] };
  return {
    key: 60,
    name: "DescribeCluster",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [],
    decode: decodeDescribeClusterRequest,
    handle: ({ endpointType }) => ({
      ...response,
      endpointType,
      errorCode: codeOf("BROKER_NOT_AVAILABLE"),
      errorMessage: UNFORMATTED,
    }),
    encode: encodeDescribeClusterResponse,
    errorResponse: (_request, error) => ({
      ...response,
      errorCode: codeOf(error),
      errorMessage: null,
    }),
  };
}
