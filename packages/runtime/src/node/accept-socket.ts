import * as net from "node:net";

import { NodeConnection } from "./node-connection.ts";
import { OnRead } from "./on-read.ts";

/** Wraps an accepted socket, which must be paused (`pauseOnConnect`). */
export type AcceptSocket = (accepted: net.Socket) => NodeConnection;

/**
 * Reads into the receiver's buffers. 'data' events allocate 64 KiB per read, which costs two to
 * three times the CPU time. `net.createServer` ignores `onread`, so the handle is
 * moved to a second socket that has this option. `_handle` is private to Node. If it is missing,
 * falls back to the slower `acceptWithDataEvents`.
 */
export function acceptWithOnRead(accepted: net.Socket): NodeConnection {
  const internals = accepted as unknown as { _handle: unknown };
  const handle = internals._handle;
  // On Deno, a TLS handshake never completes on a handle that was moved.
  if (!isTcpHandle(handle) || "deno" in process.versions) return acceptWithDataEvents(accepted);
  internals._handle = null;
  // Destroy the empty wrapper, because the server counts its open sockets.
  accepted.destroy();
  const onread = new OnRead();
  // The `handle` option takes an internal type that Node's typings do not declare.
  const socket = new net.Socket({ handle: handle as never, onread });
  const connection = new NodeConnection(socket);
  onread.connection = connection;
  return connection;
}

/** Reads through 'data' events, using only Node's public API. */
export function acceptWithDataEvents(accepted: net.Socket): NodeConnection {
  const connection = new NodeConnection(accepted);
  accepted.on("data", connection.onData);
  return connection;
}

function isTcpHandle(handle: unknown): boolean {
  if (typeof handle !== "object" || handle === null) return false;
  return "useUserBuffer" in handle && typeof handle.useUserBuffer === "function";
}
