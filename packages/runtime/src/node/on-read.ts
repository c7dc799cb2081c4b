import type { NodeConnection } from "./node-connection.ts";
import { sharedReceiveBuffer } from "./shared-receive-buffer.ts";

/**
 * A socket's `onread` option, which forwards to the connection. The socket's constructor requests
 * the first buffer, before the connection exists.
 */
export class OnRead {
  connection: NodeConnection | undefined;

  readonly buffer = (): Uint8Array => this.connection?.nextBuffer() ?? sharedReceiveBuffer;

  readonly callback = (length: number, buffer: Uint8Array): boolean => {
    this.connection?.onRead(length, buffer);
    return true;
  };
}
