import { deferred, silentLogger } from "@naru/runtime";
import { nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { namesFolder, readControllerOptions, type BrokerOptions } from "./broker-options.ts";
import { restoreController } from "./metadata-log/restore-controller.ts";
import { dataPathOf, openData } from "./opened-data.ts";
import { NodeSecurity } from "./security/node-security.ts";
import { withSuperuser } from "./security/test-security.ts";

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
  const isInMemory = options.memory ?? (options.dataDir === undefined && !namesFolder(options));
  const settings = readControllerOptions(
    isInMemory ? { ...options, dataDir: MEMORY_FOLDER } : options,
  );
  for (const note of settings.notes) logger.warn(note);
  const security = new NodeSecurity({ runtime: given, logger, settings });
  const runtime = isInMemory ? withMemoryDisk(given) : given;
  if (restoreFrom.length > 0) {
    await restoreController({
      disk: runtime.disk,
      logger,
      path: dataPathOf(settings.config),
      from: restoreFrom,
    });
  }
  const stopped = deferred<void>();
  // A failure during the start is thrown by the start.
  stopped.promise.catch(() => {});
  const data = await openData({ runtime, logger, settings, security, onFailure: stopped.reject });
  const run = async (): Promise<void> => {
    try {
      await stopped.promise;
    } finally {
      await data.close();
      data.folder.release();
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
  return { nodeId, clusterId, host, port, closed, close, [Symbol.asyncDispose]: close };
}
