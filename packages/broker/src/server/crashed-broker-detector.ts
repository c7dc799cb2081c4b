import type { Logger, Runtime } from "@naru/runtime";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { probePort } from "./probe-port.ts";

export interface CrashedBrokerDetectorOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly controller: Pick<EmbeddedController, "image" | "onConnectionLost" | "fenceExitedBroker">;
}

/** Delays between probes, needed because the OS closes a killed process's sockets one by one. */
const PROBE_BACKOFFS_MS = [10, 100, 1_000];

/**
 * Detects that a broker's process has exited before its session expires: its heartbeat connection
 * is closed, and its port refuses a new one. A timeout proves nothing, and is ignored. A false
 * alarm costs one election, because the next heartbeat unfences the broker.
 */
export class CrashedBrokerDetector {
  readonly #options: CrashedBrokerDetectorOptions;
  /**
   * The connection of each broker's latest heartbeat. The close of an older one may go unnoticed.
   */
  readonly #connections = new Map<number, string>();
  readonly #stop = new AbortController();

  constructor(options: CrashedBrokerDetectorOptions) {
    this.#options = options;
  }

  /**
   * Marks all brokers as disconnected at controller startup. After a power failure, the restarted
   * brokers then need not wait for their previous sessions to expire.
   */
  markAllDisconnected(): void {
    const { controller } = this.#options;
    for (const brokerId of controller.image.brokers.keys()) controller.onConnectionLost(brokerId);
  }

  recordHeartbeat(brokerId: number, connectionId: string): void {
    this.#connections.set(brokerId, connectionId);
  }

  onConnectionClosed(connectionId: string): void {
    const [brokerId] = [...this.#connections].find(([, id]) => id === connectionId) ?? [];
    if (brokerId === undefined) return;
    this.#connections.delete(brokerId);
    this.#options.controller.onConnectionLost(brokerId);
    // Rejects only after `close`, or after a metadata log failure that is already reported.
    this.#probeAndFence(brokerId).catch(() => {});
  }

  close(): void {
    this.#stop.abort();
    this.#connections.clear();
  }

  async #probeAndFence(brokerId: number): Promise<void> {
    const { controller, logger, runtime } = this.#options;
    const broker = controller.image.brokers.get(brokerId);
    const endpoint = broker?.endpoints[0];
    if (broker === undefined || broker.fenced || endpoint === undefined) return;
    const backoffsMs = [...PROBE_BACKOFFS_MS];
    while ((await probePort(runtime.network, endpoint)) !== "refused") {
      if (backoffsMs.length === 0) return;
      await runtime.clock.after(backoffsMs.shift()!, this.#stop.signal);
    }
    if (!(await controller.fenceExitedBroker({ brokerId, brokerEpoch: broker.epoch }))) return;
    logger.warn(
      `Fencing broker ${brokerId}, which has exited: its connection closed and ` +
        `${endpoint.host}:${endpoint.port} refuses new connections ` +
        "(naru.fence.on.lost.connection).",
    );
  }
}
