import type { Clock, Connection, Network, Receiver } from "@naru/runtime";

/** A connection that the client closes after this long without a response counts as timed out. */
const TIMEOUT_MS_MIN = 10_000;

/** The network path between an application and the broker. */
export interface Link {
  readonly roundTripMs: number;
  /** Bandwidth of each connection in each direction. */
  readonly bytesPerSecond: number;
}

/** The totals of an application's connections. */
export interface Traffic {
  /** The API key of each request. */
  readonly apiKeys: number[];
  receivedBytes: number;
  /** Connections that a client opened after the broker or a timeout had closed one. */
  reconnects: number;
}

/** Returns one client's network, which delays bytes like `link` and adds them to `traffic`. */
export function networkOver(
  link: Link,
  { clock, network }: { clock: Clock; network: Network },
  traffic: Traffic,
): Network {
  let lostCount = 0;

  const connect: Network["connect"] = async (address, receiver) => {
    const [uplink, downlink] = [new Direction(link, clock), new Direction(link, clock)];
    let isDestroyed = false;
    let receivedAtMs = clock.monotonicMs();

    await clock.after(link.roundTripMs, address.signal);
    const connection = await network.connect(address, {
      receiveInto: () => undefined,
      received(view) {
        const bytes = Buffer.from(view);
        receivedAtMs = clock.monotonicMs();
        traffic.receivedBytes += bytes.length;
        downlink.send(bytes.length, () => isDestroyed || deliver(bytes, receiver));
      },
      drained: () => uplink.isIdle && receiver.drained(),
      closed(error) {
        if (!isDestroyed || clock.monotonicMs() - receivedAtMs >= TIMEOUT_MS_MIN) lostCount += 1;
        if (isDestroyed) receiver.closed(error);
        else downlink.send(0, () => receiver.closed(error));
      },
    });

    if (lostCount > 0) {
      lostCount -= 1;
      traffic.reconnects += 1;
    }

    // Clients use no other member of a connection, and write one whole request per call.
    return {
      write(chunks) {
        const request = Buffer.concat(chunks);
        traffic.apiKeys.push(request.readInt16BE(4));
        uplink.send(request.length, () => connection.write([request]));
        return true;
      },
      destroy() {
        isDestroyed = true;
        connection.destroy();
      },
    } as Connection;
  };

  return { ...network, connect };
}

class Direction {
  readonly #link: Link;
  readonly #clock: Clock;
  /** Keeps the order of arrivals, because simultaneous timers fire in random order. */
  readonly #inFlight: (() => void)[] = [];
  #freeAtMs = 0;

  constructor(link: Link, clock: Clock) {
    this.#link = link;
    this.#clock = clock;
  }

  get isIdle(): boolean {
    return this.#inFlight.length === 0;
  }

  send(sizeBytes: number, arrive: () => void): void {
    const { bytesPerSecond, roundTripMs } = this.#link;
    const nowMs = this.#clock.monotonicMs();
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + (1_000 * sizeBytes) / bytesPerSecond;

    this.#inFlight.push(arrive);
    this.#clock.schedule(this.#freeAtMs - nowMs + roundTripMs / 2, () => this.#inFlight.shift()!());
  }
}

function deliver(bytes: Buffer, receiver: Receiver): void {
  for (let rest = bytes; rest.length > 0;) {
    const target = receiver.receiveInto() ?? rest;
    const sizeBytes = rest.copy(target);
    receiver.received(target.subarray(0, sizeBytes));
    rest = rest.subarray(sizeBytes);
  }
}
