import { EMPTY_BYTES } from "@naru/protocol";
import { refusedAppend } from "../log/append-result.ts";
import type { Log, AppendError, ValidAppend } from "../log/log.ts";
import type { AppendRequest } from "./append-request.ts";

/** The most bytes of waiting batches. Beyond it a producer gets a retriable error. */
const WAITING_BYTES_MAX = 67_108_864;

export interface ValidatedAppend extends AppendRequest {
  readonly valid?: ValidAppend | undefined;
  /** The log has been searched for its producer's earlier batches. */
  readonly isRecalled?: boolean;
}

interface Waiting {
  readonly request: ValidatedAppend;
  sizeBytes: number;
  /**
   * The result of the validation; undefined until it is known. "not-validated" for a batch that
   * needs no thread, and only waits for earlier ones.
   */
  outcome: ValidAppend | AppendError | "not-validated" | undefined;
}

/**
 * Batches whose checks take too long for the event loop: large ones that have to be opened, or
 * compressed as the topic says. Later batches wait behind them, so that a producer's batches keep
 * their order.
 */
export class ValidationQueue {
  readonly #log: Log;
  readonly #append: (request: ValidatedAppend) => void;
  #waiting: Waiting[] = [];
  #waitingBytes = 0;

  constructor(options: { log: Log; append(request: ValidatedAppend): void }) {
    this.#log = options.log;
    this.#append = (request) => options.append(request);
  }

  /** Queues the request. Returns false when it can be appended at once. */
  delays(request: AppendRequest): boolean {
    const isAlone = this.#waiting.length === 0;
    if (!isAlone && this.#waitingBytes + request.bytes.length > WAITING_BYTES_MAX) {
      const message =
        "Too many large batches are queued for decompression or compression. Retry the request.";
      this.#refuse(request, { error: "REQUEST_TIMED_OUT", message });
      return true;
    }
    const validating = this.#log.validateOffLoop(request.bytes, request);
    if (isAlone && validating === undefined) return false;
    const waiting: Waiting = {
      // A copy, which slice() of a Buffer is not: the frame is used again once this returns. What a
      // thread checks comes back from there.
      request: { ...request, bytes: validating ? EMPTY_BYTES : new Uint8Array(request.bytes) },
      sizeBytes: request.bytes.length,
      outcome: validating === undefined ? "not-validated" : undefined,
    };
    this.#waiting.push(waiting);
    this.#waitingBytes += waiting.sizeBytes;
    validating?.then(
      (outcome) => this.#decided(waiting, outcome),
      // The threads are gone because the broker is stopping.
      () => this.#decided(waiting, { error: "NOT_LEADER_OR_FOLLOWER", message: null }),
    );
    return true;
  }

  /**
   * Tries a batch that was out of order again, when the log has been searched for it. Returns false
   * when it cannot be a duplicate. Later batches do not wait, since this one adds nothing.
   */
  recalls(request: ValidatedAppend): boolean {
    if (request.isRecalled === true) return false;
    const search = this.#log.recallEarlierBatches(request.valid?.batches ?? request.bytes);
    if (search === undefined) return false;
    const again = { ...request, bytes: new Uint8Array(request.bytes), isRecalled: true };
    search.then(
      () => this.#append(again),
      () => this.#refuse(again, { error: "KAFKA_STORAGE_ERROR", message: null }),
    );
    return true;
  }

  #decided(decided: Waiting, result: ValidAppend | AppendError): void {
    decided.outcome = result;
    const sizeBytes = result.error === "NONE" ? result.batches.length : 0;
    this.#waitingBytes += sizeBytes - decided.sizeBytes;
    decided.sizeBytes = sizeBytes;
    while (this.#waiting[0]?.outcome !== undefined) {
      const { request, outcome, sizeBytes: freedBytes } = this.#waiting.shift()!;
      this.#waitingBytes -= freedBytes;
      if (outcome === "not-validated") this.#append(request);
      else if (outcome!.error === "NONE") this.#append({ ...request, valid: outcome });
      else this.#refuse(request, outcome!);
    }
  }

  #refuse(request: AppendRequest, refusal: AppendError): void {
    request.done(refusal.error, refusedAppend(refusal, this.#log.logStartOffset));
  }
}
