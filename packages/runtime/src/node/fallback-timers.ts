// Timers for a process whose `node:timers` was faked before Naru was imported, which leaves no
// reference to the real functions. Socket timeouts and message ports are not faked.
import { Socket } from "node:net";
import { nodeThreads } from "./lazy-modules.ts";

/** The part of `NodeJS.Timeout` that Naru uses. */
export interface Timeout {
  unref(): void;
  close(): void;
}

/** Returns whether a timer function is a fake from node:test or Sinon. */
export function isFake(timer: { readonly name: string }): boolean {
  return timer.name.startsWith("bound #") || "clock" in timer;
}

/** Like `setTimeout`. The port keeps the process alive, which a socket's timeout does not. */
export function fallbackTimeout(callback: () => void, delayMs: number): Timeout {
  const { port1: port } = new (nodeThreads().MessageChannel)();
  const close = (): void => {
    socket.setTimeout(0);
    port.close();
  };
  const socket = new Socket().on("timeout", close).on("timeout", callback);
  socket.setTimeout(Math.max(1, delayMs));
  port.ref();
  return { unref: () => port.unref(), close };
}

/** Like `setImmediate`. */
export function fallbackImmediate(callback: () => void): void {
  new (nodeThreads().MessageChannel)().port1.once("close", () => callback()).close();
}
