import type { ErrorName } from "@naru/protocol";
import { exponentialBackoffMs } from "@naru/runtime";
import type { Cluster } from "../../../cluster/cluster.ts";
import { ErrorReporter } from "../../../error-reporter.ts";
import { loggerOf, type ConsumerSettings } from "../../consumer-settings.ts";
import { coordinatorError } from "../coordinator-errors.ts";

/** An ordinary join may be rejected for an expired id, a missing id and another member's join. */
const ROUTINE_REJECTION_COUNT = 3;

/** Slows down and reports a classic member that the coordinator keeps rejecting. */
export class RejoinBackoff {
  /** Whether the member must `wait` before its next JoinGroup. */
  isDue = false;
  readonly #cluster: Cluster;
  readonly #groupId: string;
  readonly #errorReporter: ErrorReporter;
  #rejectionCount = 0;

  constructor(cluster: Cluster, settings: ConsumerSettings & { readonly groupId: string }) {
    this.#cluster = cluster;
    this.#groupId = settings.groupId;
    this.#errorReporter = new ErrorReporter(
      loggerOf({ cluster, settings }),
      "consumer",
      cluster.runtime.clock,
    );
  }

  wait(signal: AbortSignal): Promise<void> {
    const { backoffMs: initialMs, backoffMaxMs: maxMs } = this.#cluster.retry;
    const retry = this.#rejectionCount - ROUTINE_REJECTION_COUNT - 1;
    this.isDue = false;
    return this.#cluster.runtime.clock.after(
      exponentialBackoffMs(retry, { initialMs, maxMs }),
      signal,
    );
  }

  /** Records a JoinGroup or SyncGroup error. */
  onRejected(error: ErrorName): void {
    this.#rejectionCount += 1;
    if (this.#rejectionCount <= ROUTINE_REJECTION_COUNT) return;

    this.isDue = true;
    this.#errorReporter.failed(coordinatorError(this.#groupId, error), "join");
  }

  onSynced(): void {
    this.reset();
    this.#errorReporter.recovered("join");
  }

  reset(): void {
    this.isDue = false;
    this.#rejectionCount = 0;
  }

  /** Reports a member that is removed after every join. */
  onHeartbeatResponse(error: ErrorName): void {
    const isRemoved = error === "UNKNOWN_MEMBER_ID" || error === "ILLEGAL_GENERATION";
    if (isRemoved) this.#errorReporter.failed(coordinatorError(this.#groupId, error), "heartbeat");
    else this.#errorReporter.recovered("heartbeat");
  }
}
