import { Fifo } from "@naru/runtime";

/** A sent request. Times are milliseconds since the epoch. */
export interface SentRequest {
  /** host:port */
  readonly broker: string;
  readonly apiKey: number;
  readonly apiName: string;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly createdAtMs: number;
  /** Later than `createdAtMs` if the request was queued because of `maxInFlightRequests`. */
  readonly sentAtMs: number;
}

/** Observes the requests of one client. Its methods must not throw. */
export interface RequestWatch {
  /** `responseBytes` is 0 for a Produce with acks=0. */
  answered(request: SentRequest, responseBytes: number): void;
  /** Called when a request has had no response within its timeout. */
  timedOut(request: SentRequest): void;
  /** Called when the number of requests queued because of `maxInFlightRequests` changes. */
  queueChanged(broker: string, queuedCount: number): void;
}

/** Limits the requests in flight on one connection, and queues the rest in order. */
export class RequestQueue {
  readonly #queued = new Fifo<() => void>();
  readonly #onChange: (queuedCount: number) => void;
  #freeCount: number;

  constructor(inFlightMax: number, onChange: (queuedCount: number) => void) {
    this.#freeCount = inFlightMax;
    this.#onChange = onChange;
  }

  async run<Response>(send: () => Promise<Response>): Promise<Response> {
    if (this.#freeCount > 0) this.#freeCount -= 1;
    else {
      await new Promise<void>((resolve) => {
        this.#queued.push(resolve);
        this.#onChange(this.#queued.size);
      });
    }
    try {
      return await send();
    } finally {
      this.#releaseSlot();
    }
  }

  #releaseSlot(): void {
    const next = this.#queued.shift();
    if (next === undefined) {
      this.#freeCount += 1;
      return;
    }
    next();
    this.#onChange(this.#queued.size);
  }
}
