import { apiByKey } from "@naru/protocol";
import type { Connection, Network, Receiver, Runtime } from "@naru/runtime";

/**
 * A NAT or load balancer between one client and the brokers. It drops all traffic of a connection
 * that has been idle, and notifies neither side. TCP keep-alive probes do not count as traffic.
 */
export class Gateway {
  /** The client's runtime, whose connections pass through this gateway. */
  readonly runtime: Runtime;
  /** The number of requests by API name. */
  readonly requestCounts = new Map<string, number>();
  droppedCount = 0;
  readonly #idleTimeoutMs: number;

  constructor({ clock, crypto, disk, network, random, workers }: Runtime, idleTimeoutMs: number) {
    const connect: Network["connect"] = (address, receiver) =>
      this.#connect((filtered) => network.connect(address, filtered), receiver);
    this.runtime = { clock, crypto, disk, random, workers, network: { ...network, connect } };
    this.#idleTimeoutMs = idleTimeoutMs;
  }

  async #connect(
    open: (receiver: Receiver) => Promise<Connection>,
    receiver: Receiver,
  ): Promise<Connection> {
    const { clock } = this.runtime;
    let lastTrafficMs = clock.monotonicMs();
    const tryForward = (): boolean => {
      if (clock.monotonicMs() - lastTrafficMs > this.#idleTimeoutMs) return false;
      lastTrafficMs = clock.monotonicMs();
      return true;
    };

    const connection = await open({
      receiveInto: () => receiver.receiveInto(),
      drained: () => receiver.drained(),
      received(bytes) {
        if (tryForward()) receiver.received(bytes);
      },
      closed(error) {
        if (tryForward()) receiver.closed(error);
      },
    });

    const write = connection.write.bind(connection);
    connection.write = (chunks) => {
      this.#count(chunks[0]!);
      if (tryForward()) return write(chunks);
      this.droppedCount += 1;
      return true;
    };
    return connection;
  }

  #count(frame: Uint8Array): void {
    const { name } = apiByKey(new DataView(frame.buffer, frame.byteOffset).getInt16(4))!;
    this.requestCounts.set(name, (this.requestCounts.get(name) ?? 0) + 1);
  }
}
