import type { Logger, Runtime } from "@naru/runtime";
import { controllerTable } from "../apis/controller/controller-table.ts";
import { requestTable } from "../apis/table.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { SocketServer } from "../network/socket-server.ts";
import type { VoterEndpoint } from "./data-directory/format-directory.ts";
import { CrashedBrokerDetector } from "./crashed-broker-detector.ts";
import type { MetadataLog } from "./metadata-log/metadata-log.ts";
import { listenerAddressOf, networkLimitsOf } from "./network-settings.ts";
import type { NodeSecurity } from "./security/node-security.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";

export interface ControllerListenerOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  readonly metrics?: NodeMetrics | undefined;
  readonly clusterId: string;
  readonly controller: EmbeddedController;
  readonly metadataLog: MetadataLog;
  /** The configured endpoint. Port 0 is replaced by the bound port. */
  readonly voterEndpoint: VoterEndpoint;
  onFailure(error: unknown): void;
}

/** The open listeners of a standalone or embedded controller. */
export interface ControllerListener {
  /** The address at which brokers reach the controller. */
  readonly endpoint: VoterEndpoint;
  close(): Promise<void>;
}

/** Opens the listeners of `controller.listener.names`, for controller requests only. */
export async function openControllerListener(
  options: ControllerListenerOptions,
): Promise<ControllerListener> {
  const { runtime, logger, settings, clusterId, controller, metadataLog } = options;
  const { config, listeners } = settings;
  const endpoint = { ...options.voterEndpoint };
  const crashDetector = config.naruFenceOnLostConnection
    ? new CrashedBrokerDetector(options)
    : undefined;
  crashDetector?.markAllDisconnected();

  const table = controllerTable({
    recordHeartbeat: (brokerId, connectionId) =>
      crashDetector?.recordHeartbeat(brokerId, connectionId),
    nodeId: config.nodeId,
    clusterId,
    clock: runtime.clock,
    logger,
    controller,
    metadataLog,
    endpoint,
    image: () => controller.image,
    configLayers: () => options.security.layers,
    kraftVersion: () => metadataLog.quorum.kraftVersion,
  });

  const server = await SocketServer.listen({
    runtime,
    logger,
    listeners: listeners.controllerListeners.map(listenerAddressOf),
    table: requestTable(table),
    limits: networkLimitsOf(config, settings),
    security: options.security,
    observer: options.metrics?.requests,
    onConnectionClosed: (connectionId) => crashDetector?.onConnectionClosed(connectionId),
    onBug: (error) => options.onFailure(error),
  });
  options.metrics?.listeners.servers.push(server);
  endpoint.port ||= server.endpoints[0]!.port;

  return {
    endpoint,
    close: () => {
      crashDetector?.close();
      return server.close(0);
    },
  };
}
