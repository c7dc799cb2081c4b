import * as net from "node:net";

import type {
  Accept,
  ConnectAddress,
  Connection,
  ListenAddress,
  Listener,
  Network,
  Receiver,
} from "../network.ts";
import { NetworkError } from "../network.ts";
import { scheduleExpiry } from "../schedule-expiry.ts";
import { acceptWithDataEvents, acceptWithOnRead } from "./accept-socket.ts";
import type { AcceptSocket } from "./accept-socket.ts";
import { canonicalHostName, systemNameService } from "./canonical-host-name.ts";
import { descriptorsMax } from "./descriptors.ts";
import { listenOn } from "./listen-on.ts";
import { NodeClock } from "./node-clock.ts";
import { NodeConnection } from "./node-connection.ts";
import { INCOMPLETE_HANDSHAKE, toNetworkError } from "./network-failure.ts";
import { OnRead } from "./on-read.ts";
import { openSocket, openSocketWithFactory, type SocketFactory } from "./open-socket.ts";

/** Implements `Network` with TCP sockets. As in Kafka, TCP_NODELAY and keep-alive are enabled. */
export class NodeNetwork implements Network {
  readonly #clock = new NodeClock();
  readonly #acceptSocket: AcceptSocket;
  readonly #socketFactory: SocketFactory | undefined;

  /** `receiveBy: "data"` allocates per read, but does not depend on Node's private API. */
  constructor(options: {
    receiveBy: "onread" | "data";
    socketFactory?: SocketFactory | undefined;
  }) {
    this.#socketFactory = options.socketFactory;
    this.#acceptSocket = options.receiveBy === "onread" ? acceptWithOnRead : acceptWithDataEvents;
  }

  async listen(address: ListenAddress, accept: Accept): Promise<Listener> {
    const createServer = (): net.Server =>
      net.createServer({ pauseOnConnect: true, noDelay: true, keepAlive: true }, (socket) => {
        const connection = this.#acceptSocket(socket);
        connection.start(accept(connection));
      });
    const { port, servers } = await listenOn(address, createServer).catch((error: Error) => {
      throw toNetworkError(`cannot listen on ${address.host}:${address.port}`, error);
    });

    // Ignore accept errors, such as running out of descriptors. The peer sees a disconnect, and
    // the next connection may succeed.
    for (const server of servers) server.on("error", () => {});

    return {
      host: address.host,
      port,
      // Skip Node's callback, which waits for open connections. The port is freed immediately.
      async close() {
        for (const server of servers) server.close();
      },
    };
  }

  get descriptorsMax(): number {
    return descriptorsMax();
  }

  canonicalHostName(): Promise<string> {
    return canonicalHostName();
  }

  addressesOf(name: string): Promise<string[]> {
    return systemNameService().addressesOf(name);
  }

  connect(address: ConnectAddress, receiver: Receiver): Promise<Connection> {
    const endpoint = `${address.host}:${address.port}`;
    const { signal, timeoutMs } = address;

    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const onread = new OnRead();
      const factory = this.#socketFactory;
      const { socket, readyEvent } =
        factory === undefined
          ? openSocket(address, onread)
          : openSocketWithFactory(factory, address);

      let isInHandshake = false;
      if (readyEvent === "secureConnect") socket.once("connect", () => (isInHandshake = true));

      const cleanUp = (): void => {
        timeout.cancel();
        keepAliveTimer.cancel();
        signal?.removeEventListener("abort", onAbort);
        socket.off("error", onError);
      };
      const fail = (error: unknown): void => {
        cleanUp();
        socket.on("error", () => {});
        socket.destroy();
        reject(error);
      };
      const onError = (error: Error): void => {
        cleanUp();
        reject(toNetworkError(`cannot connect to ${endpoint}`, error, { isInHandshake }));
      };
      const onAbort = (): void => fail(signal?.reason);

      const keepAliveTimer = this.#clock.keepAlive();
      const timeout = scheduleExpiry(this.#clock, timeoutMs, () => {
        const message = `cannot connect to ${endpoint}: no response within ${timeoutMs} ms.`;
        const hint = isInHandshake ? ` ${INCOMPLETE_HANDSHAKE}` : "";
        fail(new NetworkError(message + hint, { code: "TIMEOUT" }));
      });

      signal?.addEventListener("abort", onAbort);
      socket.once("error", onError);
      socket.once(readyEvent, () => {
        cleanUp();
        const connection =
          factory === undefined ? new NodeConnection(socket) : acceptWithDataEvents(socket);
        onread.connection = connection;
        connection.start(receiver);
        resolve(connection);
      });
    });
  }
}
