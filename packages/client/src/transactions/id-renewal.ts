/**
 * Keeps the transactional id of an idle producer from expiring, by aborting an empty transaction.
 *
 * InitProducerId would also renew the id. It is not used, because it aborts the open transaction of
 * a successor, and gives an expired id back to a fenced producer. The exception is a producer whose
 * epoch must be bumped anyway (see `epoch-guard.ts`).
 */
import {
  exponentialBackoffMs,
  isErrorNamed,
  silentLogger,
  toError,
  type Timer,
} from "@naru/runtime";
import { ErrorReporter } from "../error-reporter.ts";
import { hasCode } from "./transaction-error.ts";
import type {
  TransactionResponse,
  TransactionMachine,
  TransactionRequest,
} from "./transaction-machine.ts";
import {
  fencedError,
  TransactionRequests,
  type TransactionRequestsOptions,
} from "./transaction-requests.ts";

const HOUR_MS = 3_600_000;
/**
 * Below transaction.version 2, a renewal takes two requests, and a long outage between them fences
 * the producer. It therefore runs only twice within the default expiration of seven days.
 */
const TXN_V1_INTERVAL_MS = 72 * HOUR_MS;
const RETRY_BACKOFF = { initialMs: 100, maxMs: HOUR_MS };
/** After these errors, the producer has no id to renew. */
const FINAL_CODES = ["CLOSED", "INVALID_PRODUCER_ID_MAPPING", "TRANSACTIONAL_ID_NOT_FOUND"];

export class IdRenewal {
  /** Makes one attempt per request, because the backoff of a retry would keep the process alive. */
  readonly requests: TransactionRequests;
  readonly #options: TransactionRequestsOptions;
  readonly #machine: TransactionMachine;
  readonly #onDue: () => void;
  readonly #errorReporter: ErrorReporter;
  #timer: Timer | undefined;
  #failedCount = 0;

  /** `onDue` must send the machine's next request. */
  constructor(options: TransactionRequestsOptions, machine: TransactionMachine, onDue: () => void) {
    const { cluster, transactionalId, signal } = options;
    const subject = `producer: renewal of the idle transactional id ${transactionalId}`;
    this.requests = new TransactionRequests({ ...options, maxBlockMs: 0 }, silentLogger);
    this.#options = options;
    this.#machine = machine;
    this.#onDue = onDue;
    this.#errorReporter = new ErrorReporter(cluster.logger, subject, cluster.runtime.clock);

    signal.addEventListener("abort", () => this.#timer?.cancel());
  }

  /** Schedules the next renewal after any request of the machine. */
  onResponse({ api }: TransactionRequest, { error }: TransactionResponse): void {
    if (error === undefined) {
      this.#failedCount = 0;
      this.#errorReporter.recovered();
      this.#schedule(this.#intervalMs);
    } else if (api === "Renewal") {
      this.#onFailed(error);
    }
  }

  get #intervalMs(): number {
    return this.#machine.isVersion2 ? HOUR_MS : TXN_V1_INTERVAL_MS;
  }

  get #hasStopped(): boolean {
    return this.#options.signal.aborted || this.#machine.state === "FatalError";
  }

  #schedule(delayMs: number): void {
    this.#timer?.cancel();
    if (this.#hasStopped) return;

    this.#timer = this.#options.cluster.runtime.clock.schedule(delayMs, () => {
      this.#schedule(this.#intervalMs);
      this.#renew().catch((error: unknown) => this.#onFailed(toError(error)));
    });
  }

  async #renew(): Promise<void> {
    const machine = this.#machine;
    const needsCheck = machine.isVersion2 && machine.isIdle && !machine.isRenewing;
    if (needsCheck && !(await this.#checkEpoch())) return;

    machine.renew();
    this.#onDue();
  }

  /**
   * Returns whether the producer is still idle and has the coordinator's epoch. With version 2, an
   * abort under the previous epoch counts as a retry, and returns the current one. A fenced
   * producer could then acquire the epoch of a successor that uses the older protocol.
   */
  async #checkEpoch(): Promise<boolean> {
    const machine = this.#machine;
    const identity = machine.identity!;
    const { producerId, producerEpoch } = await this.requests.describe();

    if (this.#hasStopped || !machine.isIdle || machine.identity !== identity) return false;
    if (producerId === identity.producerId && producerEpoch === identity.producerEpoch) return true;
    // A former coordinator may report an earlier epoch, which proves nothing.
    if (producerId !== identity.producerId || producerEpoch < identity.producerEpoch) return false;

    const key = { type: "transactional id", id: this.#options.transactionalId } as const;
    machine.fail(fencedError(key, "PRODUCER_FENCED"));
    return false;
  }

  #onFailed(error: Error): void {
    this.#timer?.cancel();
    if (this.#hasStopped || FINAL_CODES.some((code) => hasCode(error, code))) return;

    // The retriable error of a single attempt arrives as the cause of a timeout.
    this.#errorReporter.failed(
      isErrorNamed(error, "TimeoutError") ? (error.cause ?? error) : error,
    );
    this.#schedule(exponentialBackoffMs(this.#failedCount, RETRY_BACKOFF));
    this.#failedCount += 1;
  }
}
