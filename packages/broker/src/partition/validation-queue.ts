import { EMPTY_BYTES } from "@naru/protocol";
import { rejectedAppend } from "../log/append-result.ts";
import type { Log, AppendError, ValidAppend } from "../log/log.ts";
import type { AppendRequest } from "./append-request.ts";

/** Maximum total size of queued batches. Beyond it, producers get a retriable error. */
const WAITING_BYTES_MAX = 67_108_864;

export interface ValidatedAppend extends AppendRequest {
  readonly valid?: ValidAppend | undefined;
  /** Whether the producer's earlier batches have already been reloaded for this request. */
  readonly hasLoadedEarlierBatches?: boolean;
}

interface QueuedAppend {
  readonly request: ValidatedAppend;
  sizeBytes: number;
  /**
   * The validation result, or undefined while validation is running. "not-validated" marks a batch
   * that needs no worker thread and is queued only to preserve order.
   */
  outcome: ValidAppend | AppendError | "not-validated" | undefined;
}

/**
 * Validates batches on worker threads if decompressing or recompressing them would block the event
 * loop. Later batches queue behind them, which preserves each producer's order.
 */
export class ValidationQueue {
  readonly #log: Log;
  readonly #append: (request: ValidatedAppend) => void;
  #waiting: QueuedAppend[] = [];
  #waitingBytes = 0;

  constructor(log: Log, append: (request: ValidatedAppend) => void) {
    this.#log = log;
    this.#append = append;
  }

  /** Queues or rejects the request. Returns false if the caller can append it immediately. */
  intercept(request: AppendRequest): boolean {
    const isEmpty = this.#waiting.length === 0;
    if (!isEmpty && this.#waitingBytes + request.bytes.length > WAITING_BYTES_MAX) {
      const message =
        "Too many large batches are queued for decompression or compression. Retry the request.";
      this.#reject(request, { error: "REQUEST_TIMED_OUT", message });
      return true;
    }

    const validating = this.#log.validateOffLoop(request.bytes, request);
    if (isEmpty && validating === undefined) return false;

    const waiting: QueuedAppend = {
      // Copy the bytes, because the request buffer is reused after this returns. A batch that goes
      // to a worker needs no copy here, since the worker returns it.
      request: { ...request, bytes: validating ? EMPTY_BYTES : new Uint8Array(request.bytes) },
      sizeBytes: request.bytes.length,
      outcome: validating === undefined ? "not-validated" : undefined,
    };
    this.#waiting.push(waiting);
    this.#waitingBytes += waiting.sizeBytes;

    validating?.then(
      (outcome) => this.#onValidated(waiting, outcome),
      // The workers have been terminated because the broker is shutting down.
      () => this.#onValidated(waiting, { error: "NOT_LEADER_OR_FOLLOWER", message: null }),
    );
    return true;
  }

  /**
   * Retries an out-of-order batch after reloading its producer's earlier batches. Returns false if
   * it cannot be a duplicate. Later batches need not wait, because a duplicate appends nothing.
   */
  retryAsDuplicate(request: ValidatedAppend): boolean {
    if (request.hasLoadedEarlierBatches === true) return false;
    const search = this.#log.loadEarlierBatches(request.valid?.batches ?? request.bytes);
    if (search === undefined) return false;

    const retry = {
      ...request,
      bytes: new Uint8Array(request.bytes),
      hasLoadedEarlierBatches: true,
    };
    search.then(
      () => this.#append(retry),
      () => this.#reject(retry, { error: "KAFKA_STORAGE_ERROR", message: null }),
    );
    return true;
  }

  #onValidated(waiting: QueuedAppend, result: ValidAppend | AppendError): void {
    waiting.outcome = result;
    const sizeBytes = result.error === "NONE" ? result.batches.length : 0;
    this.#waitingBytes += sizeBytes - waiting.sizeBytes;
    waiting.sizeBytes = sizeBytes;

    while (this.#waiting[0]?.outcome !== undefined) {
      const { request, outcome, sizeBytes: freedBytes } = this.#waiting.shift()!;
      this.#waitingBytes -= freedBytes;
      if (outcome === "not-validated") this.#append(request);
      else if (outcome!.error === "NONE") this.#append({ ...request, valid: outcome });
      else this.#reject(request, outcome!);
    }
  }

  #reject(request: AppendRequest, rejection: AppendError): void {
    request.done(rejection.error, rejectedAppend(rejection, this.#log.logStartOffset));
  }
}
