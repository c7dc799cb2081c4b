import type * as net from "node:net";
import { sharedReceiveBuffer } from "./shared-receive-buffer.ts";

type SocketInternals = Record<symbol, unknown> & {
  readonly _handle?: { useUserBuffer?(buffer: Uint8Array): void } | null;
};

/**
 * Makes an accepted TLS socket decrypt into the shared buffer. 'data' events allocate for each 16
 * KiB record, which costs more than the decryption. Node ignores `onread` on such a socket, so this
 * sets the option's private fields directly. If they are missing, 'data' events continue.
 *
 * The socket must be flowing, with nothing buffered. After a pause, the remaining records of the
 * current read are still delivered.
 */
export function readTlsInPlace(socket: net.Socket, onData: (bytes: Uint8Array) => void): void {
  const internals = socket as unknown as SocketInternals;
  const [buffer, callbackKey] = ["kBuffer", "kBufferCb"].map((name) =>
    Object.getOwnPropertySymbols(socket).find(({ description }) => description === name),
  );
  if (
    buffer === undefined ||
    callbackKey === undefined ||
    internals._handle?.useUserBuffer === undefined
  )
    return;
  internals[buffer] = sharedReceiveBuffer;
  internals[callbackKey] = (length: number) => onData(sharedReceiveBuffer.subarray(0, length));
  internals._handle.useUserBuffer(sharedReceiveBuffer);
}
