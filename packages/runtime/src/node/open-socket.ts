import * as net from "node:net";
import type * as tls from "node:tls";

import { messageOf } from "../is-error.ts";
import { NetworkError, type ConnectAddress } from "../network.ts";
import type { TlsOptions } from "../tls-options.ts";
import { nodeTls } from "./lazy-modules.ts";
import type { OnRead } from "./on-read.ts";
import { withPemKeyStore } from "./pkcs12.ts";
import { rotatedLookup } from "./rotated-lookup.ts";

/**
 * Idle time before a TCP keep-alive probe, as in KafkaJS. The system's default is two hours, but
 * gateways drop idle connections after minutes: 240 s on Azure and 350 s on AWS.
 */
const KEEP_ALIVE_DELAY_MS = 60_000;

/** A connecting socket, and the event that signals that it is ready. */
export interface OpeningSocket {
  readonly socket: net.Socket;
  /** Missing if the socket is ready. */
  readonly readyEvent?: string;
}

/** Creates a socket, for example through a proxy, and calls `onConnect` when it is writable. */
export type SocketFactory = (address: ConnectAddress, onConnect: () => void) => net.Socket;

/** Starts to connect with a custom socket. If the socket has a timeout, its expiry destroys it. */
export function openSocketWithFactory(
  factory: SocketFactory,
  address: ConnectAddress,
): OpeningSocket {
  const readyEvent = "naru:ready";
  let socket: net.Socket | undefined = undefined;
  // Deferred, because the factory may call back synchronously. Uses a promise, because Jest's fake
  // timers replace `queueMicrotask`.
  socket = factory(address, () => void Promise.resolve().then(() => socket?.emit(readyEvent)));
  socket.once("timeout", () =>
    socket.destroy(Object.assign(new Error("the socket timed out"), { code: "ETIMEDOUT" })),
  );
  return { socket, readyEvent };
}

/** Starts to connect. Throws a `NetworkError` if a certificate or key is invalid. */
export function openSocket(address: ConnectAddress, onread: OnRead): OpeningSocket {
  const { host, port, rotation = 0 } = address;
  const options = {
    host,
    port,
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: KEEP_ALIVE_DELAY_MS,
    onread,
    ...(rotation > 0 ? { lookup: rotatedLookup(rotation) } : {}),
  };
  if (address.tls === undefined) return { socket: net.connect(options), readyEvent: "connect" };

  const opening = openTlsSocket({ host, port, tls: address.tls }, options);
  // `tls.connect` ignores these options.
  setSocketDefaults(opening.socket);
  return opening;
}

/** Disables Nagle's algorithm, and enables keep-alive probes. */
export function setSocketDefaults(socket: net.Socket): void {
  socket.setNoDelay(true).setKeepAlive(true, KEEP_ALIVE_DELAY_MS);
}

/** Starts a TLS connection that verifies `host`, even if `options.socket` leads to a proxy. */
export function openTlsSocket(
  { host, port, tls: tlsOptions }: Required<Pick<ConnectAddress, "host" | "port" | "tls">>,
  options: tls.ConnectionOptions,
): OpeningSocket {
  try {
    const socket = nodeTls().connect({ ...options, host, ...nodeTlsOptions(tlsOptions, host) });
    return { socket, readyEvent: "secureConnect" };
  } catch (cause) {
    const reason = `ca, cert, key or pfx cannot be read, expected PEM, for pfx PKCS#12: ${messageOf(cause)}`;
    throw new NetworkError(`cannot connect to ${host}:${port}: ${reason}.`, { code: "TLS", cause });
  }
}

/** Converts TLS options to those of `tls.connect` for a connection to `host`. */
export function nodeTlsOptions(options: TlsOptions, host: string): tls.ConnectionOptions {
  const { checksServerName = true, ...tlsOptions } = withPemKeyStore(options);
  const definedEntries = Object.entries(tlsOptions).filter(([, value]) => value !== undefined);
  return {
    // Node sends SNI only if `servername` is set. A server with several certificates needs it.
    ...(net.isIP(host) === 0 ? { servername: host } : {}),
    // As in Java, any certificate in the trust store is a trust anchor, not only a root.
    ...(options.ca ? { allowPartialTrustChain: true } : {}),
    ...Object.fromEntries(definedEntries),
    ...(checksServerName ? {} : { checkServerIdentity: () => undefined }),
  };
}
