import type { Logger, Runtime } from "@naru/runtime";
import type { EmbeddedController } from "../controller/embedded-controller.ts";
import { probePort } from "./probe-port.ts";

export interface EndedBrokersOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly controller: Pick<EmbeddedController, "image" | "lostConnection" | "fenceEnded">;
}

/** The rests between probes: the system closes the sockets of a killed process one by one. */
const PROBE_AGAIN_MS = [10, 100, 1_000];

/**
 * Notices that a broker's process has ended before its session has: the connection of its
 * heartbeats is gone, and its port refuses a new one. A refusal comes from a machine that is there
 * and on which nobody listens; silence says nothing. A mistake costs an election, for the next
 * heartbeat unfences the broker.
 */
export class EndedBrokers {
  readonly #options: EndedBrokersOptions;
  readonly #connections = new Map<string, number>();
  readonly #stop = new AbortController();

  constructor(options: EndedBrokersOptions) {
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
    this.#connections.set(connectionId, brokerId);
  }

  connectionEnded(connectionId: string): void {
    const brokerId = this.#connections.get(connectionId);
    this.#connections.delete(connectionId);
    // It may have another one by now.
    if (brokerId === undefined || [...this.#connections.values()].includes(brokerId)) return;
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
      `Broker ${brokerId} has ended: its connection is gone, and ${endpoint.host}:${endpoint.port} ` +
        `refuses new ones. It is fenced (naru.fence.on.lost.connection).`,
    );
  }
}
