import type { Connection, NetworkError, Receiver } from "@naru/runtime";
import { intercept } from "./intercept.ts";

interface Holding {
  readonly isOn: () => boolean;
  readonly isHeld: () => boolean;
  readonly onceHealed: (callback: () => void) => void;
  readonly ended: () => void;
}

/** A receiver that buffers incoming bytes while the link is blocked or the machine is paused. */
export class HeldReceiver implements Receiver {
  readonly #receiver: Receiver;
  readonly #holding: Holding;
  readonly #held: (() => void)[] = [];

  constructor(receiver: Receiver, holding: Holding) {
    this.#receiver = receiver;
    this.#holding = holding;
  }

  receiveInto(): Uint8Array | undefined {
    // Bytes may have to be buffered, so they cannot be read directly into the receiver's buffer.
    return undefined;
  }

  received(bytes: Uint8Array): void {
    if (!this.#isHeld()) this.#deliver(bytes);
    else {
      const copy = new Uint8Array(bytes);
      this.#hold(() => this.#deliver(copy));
    }
  }

  drained(): void {
    if (this.#holding.isOn()) this.#receiver.drained();
  }

  closed(error: NetworkError | undefined): void {
    const end = (): void => {
      this.#holding.ended();
      if (this.#holding.isOn()) this.#receiver.closed(error);
    };
    if (this.#isHeld()) this.#hold(end);
    else end();
  }

  #isHeld(): boolean {
    return this.#held.length > 0 || (this.#holding.isOn() && this.#holding.isHeld());
  }

  #hold(event: () => void): void {
    if (this.#held.length === 0) this.#holding.onceHealed(() => this.#release());
    this.#held.push(event);
  }

  #release(): void {
    if (this.#holding.isHeld()) {
      this.#holding.onceHealed(() => this.#release());
      return;
    }
    for (const event of this.#held.splice(0)) event();
  }

  #deliver(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length && this.#holding.isOn();) {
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

/** Buffers writes while the link is blocked, for a peer that does not use a `HeldReceiver`. */
export function withHeldWrites(
  connection: Connection,
  { isHeld, onceHealed }: Pick<Holding, "isHeld" | "onceHealed">,
): Connection {
  const held: Uint8Array[] = [];
  const flush = (): void => {
    if (isHeld()) onceHealed(flush);
    else connection.write(held.splice(0));
  };
  return intercept(connection, (method, call, [chunks]) => {
    if (method !== "write" || (held.length === 0 && !isHeld())) return call();
    if (held.length === 0) onceHealed(flush);
    held.push(Buffer.concat(chunks as Uint8Array[]));
    return true;
  });
}
