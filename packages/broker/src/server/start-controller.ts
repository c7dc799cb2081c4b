import { componentLogger, deferred, silentLogger } from "@naru/runtime";
import { nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { readControllerOptions, usesMemory, type BrokerOptions } from "./broker-options.ts";
import { restoreController } from "./metadata-log/restore-controller.ts";
import { dataPathOf, openData, type OpenedData } from "./opened-data.ts";
import { NodeSecurity } from "./security/node-security.ts";
import { withSuperuser } from "./security/test-security.ts";
import { openMetricsEndpoint } from "./metrics-endpoint.ts";

/** Options for starting a controller in this process. The default port is 9093. */
export interface ControllerOptions extends BrokerOptions {
  /**
   * Data directories of the cluster's brokers, for restoring a controller whose own directory was
   * lost. `dataDir` must be empty. It is rebuilt from the most complete copy of the metadata log.
   */
  readonly restoreFrom?: readonly string[];
}

/** A running standalone controller for brokers in other processes. */
export interface Controller extends AsyncDisposable {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly host: string;
  readonly port: number;
  /** URL of the Prometheus endpoint, if `naru.metrics.port` is set. */
  readonly metricsUrl?: string | undefined;
  /** Rejects if the controller's disk fails. */
  readonly closed: Promise<void>;
  close(): Promise<void>;
}

const MEMORY_FOLDER = "/naru-controller";

/**
 * Starts a standalone controller (`process.roles=controller`), which manages the cluster metadata
 * and hosts no partitions.
 */
export async function startController(asked: ControllerOptions): Promise<Controller> {
  const given = asked.runtime ?? nodeRuntime();
  const options = { ...asked, security: withSuperuser(asked.security, given.random) };
  const { logger = silentLogger, restoreFrom = [] } = options;
  const isInMemory = usesMemory(options);
  const settings = readControllerOptions(
    isInMemory ? { ...options, dataDir: MEMORY_FOLDER } : options,
  );
  for (const note of settings.notes) logger.warn(note);
  const runtime = isInMemory ? withMemoryDisk(given) : given;
  const stopped = deferred<void>();
  // A failure during the start is thrown by the start.
  stopped.promise.catch(() => {});
  const endpoint = await openMetricsEndpoint(runtime, logger, settings);
  const { metrics, url: metricsUrl } = endpoint ?? {};
  let data: OpenedData;
  try {
    const security = new NodeSecurity({
      runtime: given,
      logger: componentLogger(logger, "security"),
      settings,
      metrics,
    });
    if (restoreFrom.length > 0) {
      await restoreController({
        disk: runtime.disk,
        logger,
        path: dataPathOf(settings.config),
        from: restoreFrom,
      });
    }
    data = await openData({
      runtime,
      logger,
      settings,
      security,
      metrics,
      onFailure: stopped.reject,
    });
  } catch (error) {
    await endpoint?.close();
    throw error;
  }
  metrics?.enter("running");
  logger.info(`Controller ${data.folder.nodeId} of cluster ${data.folder.clusterId} is active.`);
  const run = async (): Promise<void> => {
    try {
      await stopped.promise;
    } finally {
      metrics?.enter("shutting down");
      await data.close();
      data.folder.release();
      logger.info("The controller has stopped.");
      await endpoint?.close();
      if (options.runtime === undefined) await runtime.workers.close();
    }
  };
  const closed = run();
  const ended = closed.catch(() => {});
  const close = (): Promise<void> => {
    stopped.resolve();
    return ended;
  };
  const { nodeId, clusterId } = data.folder;
  const { host, port } = data.controllerEndpoint!;
  return { nodeId, clusterId, host, port, metricsUrl, closed, close, [Symbol.asyncDispose]: close };
}
