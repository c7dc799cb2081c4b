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
import { openCustomSocket, type CreateSocket } from "./custom-socket.ts";
import { descriptorsMax } from "./descriptors.ts";
import { listenOn } from "./listen-on.ts";
import { NodeClock } from "./node-clock.ts";
import { NodeConnection } from "./node-connection.ts";
import { INCOMPLETE_HANDSHAKE, toNetworkError } from "./network-failure.ts";
import { OnRead } from "./on-read.ts";
import {
  openSocket,
  openSocketWithFactory,
  type OpeningSocket,
  type SocketFactory,
} from "./open-socket.ts";

/** Implements `Network` with TCP sockets. As in Kafka, TCP_NODELAY and keep-alive are enabled. */
export class NodeNetwork implements Network {
  readonly #clock = new NodeClock();
  readonly #acceptSocket: AcceptSocket;
  readonly #socketFactory: SocketFactory | undefined;
  readonly #createSocket: CreateSocket | undefined;

  /** `receiveBy: "data"` allocates per read, but does not depend on Node's private API. */
  constructor(options: {
    receiveBy: "onread" | "data";
    socketFactory?: SocketFactory | undefined;
    createSocket?: CreateSocket | undefined;
  }) {
    this.#createSocket = options.createSocket;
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
      const attempt = new AbortController();
      const opening = this.#open(address, onread, attempt);
      let socket: net.Socket | undefined;
      let isInHandshake = false;

      const cleanUp = (): void => {
        timeout.cancel();
        keepAliveTimer.cancel();
        signal?.removeEventListener("abort", onAbort);
        socket?.off("error", onError).off("close", onClose);
      };
      const fail = (error: unknown): void => {
        cleanUp();
        socket?.on("error", () => {}).destroy();
        attempt.abort(error);
        reject(error);
      };
      const onError = (error: Error): void =>
        fail(toNetworkError(`cannot connect to ${endpoint}`, error, { isInHandshake }));
      const onClose = (): void =>
        onError(Object.assign(new Error("the socket was closed"), { code: "ECONNRESET" }));
      const onAbort = (): void => fail(signal?.reason);

      const onReady = (ready: net.Socket): void => {
        cleanUp();
        const isCustom = (this.#createSocket ?? this.#socketFactory) !== undefined;
        const connection = isCustom ? acceptWithDataEvents(ready) : new NodeConnection(ready);
        onread.connection = connection;
        connection.start(receiver);
        resolve(connection);
      };
      const onOpening = ({ socket: opened, readyEvent }: OpeningSocket): void => {
        socket = opened;
        if (attempt.signal.aborted) return fail(attempt.signal.reason);
        if (readyEvent === undefined) return onReady(opened);

        opened.once("error", onError).once(readyEvent, () => onReady(opened));
        if (readyEvent !== "secureConnect") return;
        opened.once("close", onClose).once("connect", () => (isInHandshake = true));
        isInHandshake = this.#createSocket !== undefined;
      };

      const keepAliveTimer = this.#clock.keepAlive();
      const timeout = scheduleExpiry(this.#clock, timeoutMs, () =>
        fail(timeoutError(address, { hasSocket: socket !== undefined, isInHandshake })),
      );

      signal?.addEventListener("abort", onAbort);
      if (opening instanceof Promise) opening.then(onOpening).catch(fail);
      else onOpening(opening);
    });
  }

  #open(
    address: ConnectAddress,
    onread: OnRead,
    attempt: AbortController,
  ): OpeningSocket | Promise<OpeningSocket> {
    if (this.#createSocket !== undefined)
      return openCustomSocket(this.#createSocket, address, attempt.signal);

    return this.#socketFactory === undefined
      ? openSocket(address, onread)
      : openSocketWithFactory(this.#socketFactory, address);
  }
}

function timeoutError(
  { host, port, timeoutMs }: ConnectAddress,
  { hasSocket, isInHandshake }: { readonly hasSocket: boolean; readonly isInHandshake: boolean },
): NetworkError {
  const sentences = [`cannot connect to ${host}:${port}: no response within ${timeoutMs} ms.`];
  if (!hasSocket) sentences.push("createSocket has not provided a connected socket.");
  if (isInHandshake) sentences.push(INCOMPLETE_HANDSHAKE);
  return new NetworkError(sentences.join(" "), { code: "TIMEOUT" });
}
