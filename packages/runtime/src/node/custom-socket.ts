import { once } from "node:events";
import * as net from "node:net";
import type { Duplex } from "node:stream";

import { messageOf } from "../is-error.ts";
import { NetworkError, type ConnectAddress } from "../network.ts";
import { osCodeOf } from "./node-disk-error.ts";
import { openTlsSocket, setSocketDefaults, type OpeningSocket } from "./open-socket.ts";

/** The broker that `createSocket` must connect to. */
export interface SocketTarget {
  /** The host of a bootstrap server, or the host that a broker advertises. It is not resolved. */
  readonly host: string;
  readonly port: number;
  /** Aborted if the attempt fails, times out or is cancelled. Never aborted after it succeeds. */
  readonly signal: AbortSignal;
}

/** Returns a byte stream to a broker, such as a tunnel. The client adds TLS and SASL to it. */
export type CreateSocket = (target: SocketTarget) => Duplex | Promise<Duplex>;

/** Opens a socket with `createSocket`, and starts TLS on it. `signal` destroys the socket. */
export async function openCustomSocket(
  createSocket: CreateSocket,
  address: ConnectAddress,
  signal: AbortSignal,
): Promise<OpeningSocket> {
  const { host, port, tls } = address;
  const socket = await connectedSocket(createSocket, { host, port, signal }).catch(
    (cause: unknown) => {
      // The code is never "TLS", because a certificate error here is the proxy's, not the broker's.
      const code = osCodeOf(cause) ?? "OTHER";
      const reason = (messageOf(cause) || code).replace(/\.$/, "");
      throw new NetworkError(`cannot connect to ${host}:${port}: createSocket failed: ${reason}.`, {
        code,
        cause,
      });
    },
  );

  return tls === undefined ? { socket } : openTlsSocket({ host, port, tls }, { socket });
}

async function connectedSocket(
  createSocket: CreateSocket,
  target: SocketTarget,
): Promise<net.Socket> {
  // Called in a microtask, so that the socket cannot emit an error before it has a listener.
  const stream: unknown = await Promise.resolve(target).then(createSocket);
  if (!isDuplex(stream))
    throw new TypeError(
      `its result is of type ${typeof stream}, expected a socket or a duplex stream`,
    );

  const { signal } = target;
  stream.on("error", () => {});
  // A stream that allows half-open connections would not close when the broker disconnects.
  stream.once("end", () => stream.destroy());
  if (signal.aborted) stream.destroy();
  signal.addEventListener("abort", () => stream.destroy());

  if (stream instanceof net.Socket) {
    if (stream.connecting) await once(stream, "connect", { signal });
    setSocketDefaults(stream);
  }
  if (stream.destroyed) throw stream.errored ?? new Error("its socket is already closed");

  // A connection uses the members of a socket that other streams lack only to describe itself.
  return stream as net.Socket;
}

/** `instanceof` fails for the streams of the `readable-stream` package. */
function isDuplex(value: unknown): value is Duplex {
  const methods = ["on", "write", "cork", "resume", "destroy"];
  return methods.every((name) => typeof Reflect.get(Object(value), name) === "function");
}
