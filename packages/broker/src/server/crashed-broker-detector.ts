import type { Logger, Runtime } from "@naru/runtime";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { probePort } from "./probe-port.ts";

export interface CrashedBrokerDetectorOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly controller: Pick<EmbeddedController, "image" | "lostConnection" | "fenceEnded">;
}

/** The delays between probes. The system closes the sockets of a killed process one by one. */
const PROBE_AGAIN_MS = [10, 100, 1_000];

/**
 * Detects that a broker's process has exited before its session expires: its heartbeat connection
 * is closed, and its port refuses a new one. A timeout proves nothing, and is ignored. A false
 * alarm costs one election, because the next heartbeat unfences the broker.
 */
export class CrashedBrokerDetector {
  readonly #options: CrashedBrokerDetectorOptions;
  /** The connection of each broker's last heartbeat. An earlier one may never be seen to close. */
  readonly #connections = new Map<number, string>();
  readonly #stop = new AbortController();

  constructor(options: CrashedBrokerDetectorOptions) {
    this.#options = options;
  }

  /**
   * No broker is connected to a controller that has just started. After a power cut all start
   * together, and none waits until the session of its earlier life is over.
   */
  begin(): void {
    const { controller } = this.#options;
    for (const brokerId of controller.image.brokers.keys()) controller.lostConnection(brokerId);
  }

  heardOf(brokerId: number, connectionId: string): void {
    this.#connections.set(brokerId, connectionId);
  }

  connectionEnded(connectionId: string): void {
    const [brokerId] = [...this.#connections].find(([, id]) => id === connectionId) ?? [];
    if (brokerId === undefined) return;
    this.#connections.delete(brokerId);
    this.#options.controller.lostConnection(brokerId);
    // It rejects after `close`, and after a failure of the metadata log, which was reported.
    this.#look(brokerId).catch(() => {});
  }

  close(): void {
    this.#stop.abort();
    this.#connections.clear();
  }

  async #look(brokerId: number): Promise<void> {
    const { controller, logger, runtime } = this.#options;
    const broker = controller.image.brokers.get(brokerId);
    const endpoint = broker?.endpoints[0];
    if (broker === undefined || broker.fenced || endpoint === undefined) return;
    const rests = [...PROBE_AGAIN_MS];
    while ((await probePort(runtime.network, endpoint)) !== "refused") {
      if (rests.length === 0) return;
      await runtime.clock.after(rests.shift()!, this.#stop.signal);
    }
    if (!(await controller.fenceEnded({ brokerId, brokerEpoch: broker.epoch }))) return;
    logger.warn(
      `Fencing broker ${brokerId}, which has exited: its connection closed and ` +
        `${endpoint.host}:${endpoint.port} refuses new connections ` +
        "(naru.fence.on.lost.connection).",
    );
  }
}
