import type { Cluster } from "@naru/client/tools";
import type { ApiCall } from "@naru/connection";
import { errorByCode, isDecodeError, TimeoutError } from "@naru/protocol";
import { groupBy, toError } from "@naru/runtime";
import type { Notice } from "../findings.ts";
import type { Moment } from "../rules/moment.ts";
import type { WatchedCluster } from "../watched/watched-cluster.ts";

/** How long a broker may take over one request before it is left out of this look. */
export const ANSWER_MS_MAX = 8_000;
/** How many positions are worked through before the event loop gets a turn. */
const POSITIONS_PER_TURN = 2_000;

export interface LookParts extends Omit<Moment, "nowMs"> {
  readonly cluster: Cluster;
  readonly watched: WatchedCluster;
  readonly signal: AbortSignal;
  /** Is told of a missing right, such as `READ on topic orders`. */
  readonly onDenied: (right: string) => void;
}

/**
 * One round of requests. Nothing is tried again, for the next look comes soon. A broker that is
 * away is not asked again in this look, so it delays the others by one time-out at most.
 */
export class Look {
  readonly cluster: Cluster;
  readonly watched: WatchedCluster;
  /** Brokers that failed, by node id. */
  readonly failures = new Map<number, Error>();
  /** Whether an answer has shown that topics or leaders have changed. */
  isMetadataStale = false;
  readonly #parts: LookParts;
  #workCount = 0;

  constructor(parts: LookParts) {
    this.cluster = parts.cluster;
    this.watched = parts.watched;
    this.#parts = parts;
  }

  get moment(): Moment {
    const { intervalMs, lateAfterMs } = this.#parts;
    return { nowMs: this.cluster.runtime.clock.nowMs(), intervalMs, lateAfterMs };
  }

  get notices(): Notice[] {
    return Array.from(this.failures, ([nodeId, { message }]) => ({
      kind: "brokerFailed",
      subject: `node ${nodeId}: ${message}`,
    }));
  }

  /** A broker that lacks an API, or gives one answer that cannot be read, is still there. */
  isAway(nodeId: number): boolean {
    const failure: (Error & { code?: string }) | undefined = this.failures.get(nodeId);
    if (failure === undefined) return nodeId < 0;
    return failure.code !== "UNSUPPORTED_VERSION" && !isDecodeError(failure);
  }

  /** A broker's response; undefined when it fails or has failed. */
  async ask<Request, Response>(
    nodeId: number,
    call: ApiCall<Request, Response>,
    request: Request,
  ): Promise<Response | undefined> {
    this.#parts.signal.throwIfAborted();
    if (this.isAway(nodeId)) return undefined;
    try {
      return await this.inTime(this.cluster.requestNode(nodeId, call, request));
    } catch (error) {
      this.#parts.signal.throwIfAborted();
      this.failures.set(nodeId, toError(error));
      return undefined;
    }
  }

  /** Rejects when the answer takes too long, or the monitor closes. */
  inTime<T>(answer: Promise<T>): Promise<T> {
    const done = new AbortController();
    const signal = AbortSignal.any([done.signal, this.#parts.signal]);
    const late = this.cluster.runtime.clock.after(ANSWER_MS_MAX, signal).then(() => {
      throw new TimeoutError(`no answer came within ${ANSWER_MS_MAX / 1_000} s.`);
    });
    return Promise.race([answer, late]).finally(() => done.abort(null));
  }

  /** Hands each broker its items, at most `size` at a time; all brokers are asked side by side. */
  async byBroker<Item>(
    items: Iterable<Item>,
    { brokerOf, size }: { readonly brokerOf: (item: Item) => number; readonly size: number },
    ask: (nodeId: number, items: Item[]) => Promise<void>,
  ): Promise<void> {
    const each = Array.from(groupBy(items, brokerOf), async ([nodeId, own]) => {
      for (let at = 0; at < own.length; at += size) await ask(nodeId, own.slice(at, at + size));
    });
    await Promise.all(each);
  }

  /**
   * Whether an error code is NONE. If it is a refusal, `right` on `resource` is noted as missing.
   */
  isGranted(errorCode: number, right: string, resource: string): boolean {
    if (errorCode === 0) return true;
    if (errorByCode(errorCode).endsWith("AUTHORIZATION_FAILED"))
      this.#parts.onDenied(`${right} ${resource}`);
    return false;
  }

  /** Counts work, and lets the event loop have a turn when there was much. */
  async worked(positionCount: number): Promise<void> {
    this.#workCount += positionCount + 1;
    if (this.#workCount < POSITIONS_PER_TURN) return;
    this.#workCount = 0;
    await this.cluster.runtime.clock.after(0, this.#parts.signal);
  }
}
