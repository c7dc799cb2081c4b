import { FetchSession, singleRequest, type FetchedFrom } from "@naru/connection";
import type { FetchRequestDraft } from "@naru/protocol/messages/fetch";
import type { AssignedPartition } from "../assigned-partition.ts";
import { inReadOrder } from "../partition-subset.ts";
import { RequestedPartitions } from "./requested-partitions.ts";

/** A fetch that is about to be sent. */
export interface PlannedFetch {
  readonly requested: RequestedPartitions;
  /** The requested partitions, except those that are unchanged since the session's last request. */
  readonly added: readonly AssignedPartition[];
  readonly fields: Pick<FetchRequestDraft, "topics" | "forgottenTopicsData" | "sessionEpoch">;
}

/** The ready partitions that a request includes. */
export type Selection = "all" | "lagging" | "caught up";

type PositionOf = (partition: AssignedPartition) => FetchedFrom;

/** The partitions that are fetched from one broker. See fetch-plan.ts for their states. */
export class FetchSource {
  readonly nodeId: number;
  readonly session = new FetchSession();
  readonly longPoll = new RequestedPartitions();
  isFetchingImmediately = false;
  readonly #lagging = new Set<AssignedPartition>();
  readonly #caughtUp = new Set<AssignedPartition>();
  /** The earliest `fetchedMs` in `#caughtUp`. Undefined if it must be computed again. */
  #earliestFetchedMs: number | undefined;
  /** The session's partitions that have left `longPoll` since its last request. */
  #removed: FetchedFrom[] = [];

  constructor(nodeId: number) {
    this.nodeId = nodeId;
  }

  get hasLagging(): boolean {
    return this.#lagging.size > 0;
  }

  get lagging(): Iterable<AssignedPartition> {
    return this.#lagging;
  }

  get hasCaughtUp(): boolean {
    return this.#caughtUp.size > 0 || this.#hasUnchanged;
  }

  /** The earliest end of a ready, caught-up partition's last fetch. Infinity without any. */
  get unpolledSinceMs(): number {
    this.#earliestFetchedMs ??= [...this.#caughtUp].reduce(
      (earliestMs, { fetchedMs }) => Math.min(earliestMs, fetchedMs),
      Infinity,
    );
    return Math.min(this.#earliestFetchedMs, this.#hasUnchanged ? this.longPoll.endedMs : Infinity);
  }

  /** Lists the partitions that may be fetched now. */
  *readyPartitions(selection: Selection = "all"): Generator<AssignedPartition> {
    if (selection !== "caught up") yield* this.#lagging;
    if (selection === "lagging") return;
    yield* this.#caughtUp;
    if (this.#hasUnchanged) yield* this.longPoll;
  }

  add(partition: AssignedPartition, { hasLag }: { readonly hasLag: boolean }): void {
    (hasLag ? this.#lagging : this.#caughtUp).add(partition);
    if (!hasLag && this.#earliestFetchedMs !== undefined)
      this.#earliestFetchedMs = Math.min(this.#earliestFetchedMs, partition.fetchedMs);
  }

  delete(partition: AssignedPartition): void {
    this.#lagging.delete(partition);
    if (this.#caughtUp.delete(partition) && partition.fetchedMs === this.#earliestFetchedMs)
      this.#earliestFetchedMs = undefined;

    const position = this.longPoll.delete(partition);
    if (position !== undefined) this.#removed.push(position);
  }

  /** Starts the session's next request. */
  startLongPoll(positionOf: PositionOf, selection: Selection = "all"): PlannedFetch {
    const lagging = selection === "caught up" ? [] : this.#lagging;
    const { session, longPoll: requested } = this;
    // A broker fills its response in the order of a full request, so that order must rotate.
    const added = inReadOrder(
      session.isIncremental ? [...lagging, ...this.#caughtUp] : this.readyPartitions(selection),
    );
    // The response omits a partition whose records do not fit. That partition still has lag.
    for (const partition of lagging) requested.toRevisit.add(partition);

    const put = this.#start(requested, added, positionOf);
    const removed = this.#removed;
    this.#removed = [];
    const fields = session.isIncremental ? session.update({ put, removed }) : session.next(put);
    return { requested, added, fields };
  }

  /** Starts a request outside the session. */
  startImmediate(selection: Selection, positionOf: PositionOf): PlannedFetch {
    const requested = new RequestedPartitions();
    const added = inReadOrder(this.readyPartitions(selection));
    for (const partition of added) requested.toRevisit.add(partition);

    return { requested, added, fields: singleRequest(this.#start(requested, added, positionOf)) };
  }

  get #hasUnchanged(): boolean {
    return !this.longPoll.isInFlight && this.longPoll.size > 0;
  }

  #start(
    requested: RequestedPartitions,
    added: readonly AssignedPartition[],
    positionOf: PositionOf,
  ): FetchedFrom[] {
    requested.isInFlight = true;
    return added.map((partition) => {
      const position = positionOf(partition);
      this.delete(partition);
      requested.add(partition, position);
      return position;
    });
  }
}
