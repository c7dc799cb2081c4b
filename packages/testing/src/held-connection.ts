import type { Connection, NetworkError, Receiver } from "@naru/runtime";
import { intercept } from "./intercept.ts";

interface LinkState {
  readonly isMachineOn: () => boolean;
  readonly isBlocked: () => boolean;
  readonly onceHealed: (callback: () => void) => void;
  readonly onClosed: () => void;
}

/** A receiver that buffers incoming bytes while the link is blocked or the machine is paused. */
export class BufferingReceiver implements Receiver {
  readonly #receiver: Receiver;
  readonly #link: LinkState;
  readonly #bufferedEvents: (() => void)[] = [];

  constructor(receiver: Receiver, link: LinkState) {
    this.#receiver = receiver;
    this.#link = link;
  }

  receiveInto(): Uint8Array | undefined {
    // Bytes may have to be buffered, so they cannot be read directly into the receiver's buffer.
    return undefined;
  }

  received(bytes: Uint8Array): void {
    if (!this.#mustBuffer()) this.#deliver(bytes);
    else {
      const copy = new Uint8Array(bytes);
      this.#buffer(() => this.#deliver(copy));
    }
  }

  drained(): void {
    if (this.#link.isMachineOn()) this.#receiver.drained();
  }

  closed(error: NetworkError | undefined): void {
    const end = (): void => {
      this.#link.onClosed();
      if (this.#link.isMachineOn()) this.#receiver.closed(error);
    };
    if (this.#mustBuffer()) this.#buffer(end);
    else end();
  }

  #mustBuffer(): boolean {
    return this.#bufferedEvents.length > 0 || (this.#link.isMachineOn() && this.#link.isBlocked());
  }

  #buffer(event: () => void): void {
    if (this.#bufferedEvents.length === 0) this.#link.onceHealed(() => this.#release());
    this.#bufferedEvents.push(event);
  }

  #release(): void {
    if (this.#link.isBlocked()) {
      this.#link.onceHealed(() => this.#release());
      return;
    }
    for (const event of this.#bufferedEvents.splice(0)) event();
  }

  #deliver(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length && this.#link.isMachineOn();) {
      const target = this.#receiver.receiveInto();
      if (target === undefined) {
        this.#receiver.received(bytes.subarray(at));
        return;
      }
      const part = bytes.subarray(at, at + target.length);
      target.set(part);
      this.#receiver.received(target.subarray(0, part.length));
      at += part.length;
    }
  }
}

/** Buffers writes while the link is blocked, for a peer that does not use a `BufferingReceiver`. */
export function withBufferedWrites(
  connection: Connection,
  { isBlocked, onceHealed }: Pick<LinkState, "isBlocked" | "onceHealed">,
): Connection {
  const bufferedWrites: Uint8Array[] = [];
  const flush = (): void => {
    if (isBlocked()) onceHealed(flush);
    else connection.write(bufferedWrites.splice(0));
  };
  return intercept(connection, (method, call, [chunks]) => {
    if (method !== "write" || (bufferedWrites.length === 0 && !isBlocked())) return call();
    if (bufferedWrites.length === 0) onceHealed(flush);
    bufferedWrites.push(Buffer.concat(chunks as Uint8Array[]));
    return true;
  });
}
