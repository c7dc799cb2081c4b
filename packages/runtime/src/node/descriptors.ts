import * as fs from "node:fs";
import type * as net from "node:net";

/**
 * Returns the process's `ulimit -n`, which Node raises to the hard limit, or Infinity if unknown.
 */
export function descriptorsMax(): number {
  try {
    // Node exposes this limit only in a full diagnostic report, which takes 8 ms.
    const limits = fs.readFileSync("/proc/self/limits", "utf8");
    return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}

/** Returns a socket's file descriptor, or -1 on Windows or after the socket has closed. */
export function descriptorOf(socket: net.Socket): number {
  // `_handle` is private to Node. Without it, callers can only track the connection count.
  const { _handle: handle } = socket as unknown as { _handle?: { fd?: number } | null };
  return handle?.fd ?? -1;
}
