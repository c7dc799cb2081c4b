import { once } from "node:events";
import * as net from "node:net";

/** Byte offset of the client id in a request frame. */
const CLIENT_ID_AT = 14;

interface Link {
  readonly nodeIds: readonly number[];
  readonly sockets: readonly net.Socket[];
}

/**
 * TCP proxies that simulate a network partition between cluster nodes. Data is held back without
 * closing the connection. The source node is identified by its client id, `broker-N...`.
 */
export class NetworkProxy implements Disposable {
  readonly #servers: net.Server[] = [];
  readonly #links = new Set<Link>();
  #isolatedNodeId: number | undefined;

  /** Starts a proxy for a node's port, and returns the port that other nodes must connect to. */
  async proxy(nodeId: number, port: number): Promise<number> {
    const server = net.createServer({ noDelay: true }, (client) => {
      client.on("error", () => {});
      client.once("data", (first: Buffer) => this.#openLink(client, first, { nodeId, port }));
    });
    this.#servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as net.AddressInfo).port;
  }

  /** Isolates a node by pausing all traffic between it and the other nodes. */
  isolate(nodeId: number): void {
    this.#isolatedNodeId = nodeId;
    for (const link of this.#links) this.#updateFlow(link);
  }

  heal(): void {
    this.#isolatedNodeId = undefined;
    for (const link of this.#links) this.#updateFlow(link);
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) server.close();
    for (const { sockets } of this.#links) for (const socket of sockets) socket.destroy();
  }

  #openLink(client: net.Socket, first: Buffer, to: { nodeId: number; port: number }): void {
    const from = Number(/^broker-(\d+)/.exec(first.toString("latin1", CLIENT_ID_AT))?.[1]);
    const upstream = net.connect({ host: "127.0.0.1", port: to.port, noDelay: true });
    upstream.on("error", () => {});
    const link = { nodeIds: [from, to.nodeId], sockets: [client, upstream] };
    client.pause().unshift(first);
    for (const [one, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      one.on("data", (bytes) => other.write(bytes));
      one.on("close", () => {
        this.#links.delete(link);
        other.destroy();
      });
    }
    this.#links.add(link);
    this.#updateFlow(link);
  }

  #updateFlow({ nodeIds, sockets }: Link): void {
    const isIsolated = nodeIds.some((nodeId) => nodeId === this.#isolatedNodeId);
    for (const socket of sockets) socket[isIsolated ? "pause" : "resume"]();
  }
}
