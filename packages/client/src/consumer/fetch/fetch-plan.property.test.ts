// Goal: tracking changes selects the same partitions as a scan of the whole assignment.
// Method: random events, after each of which the scan is compared with the plan. A model of each
// broker's session applies the requests, and must hold the scanned partitions at their offsets.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { FetchedFrom } from "@naru/connection";
import type { FetchResponse } from "@naru/protocol/messages/fetch";
import * as fc from "fast-check";
import type { ClusterView } from "../../cluster/cluster-view.ts";
import { emptyMetadata } from "../../cluster/metadata.fixture.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import { Assignment } from "../assignment.ts";
import { inReadOrder } from "../partition-subset.ts";
import { batch } from "../scripted-log.fixture.ts";
import { fetchNodeOf, FetchPlan } from "./fetch-plan.ts";
import type { FetchSource, PlannedFetch } from "./fetch-source.ts";
import { FetchedChunk } from "./fetched-chunk.ts";

const NODES = [0, 1];
const PARTITIONS = [0, 1, 2, 3];
const numbersOf = (partitions: Iterable<AssignedPartition>) =>
  inReadOrder(partitions).map(({ partition }) => partition);
const hasLag = ({ highWatermark, fetchOffset }: AssignedPartition) =>
  highWatermark === -1 || fetchOffset < highWatermark;

class Model {
  readonly assignment = new Assignment();
  readonly metadata = emptyMetadata();
  readonly inFlight = new Map<AssignedPartition, PlannedFetch>();
  nowMs = 1;
  leaderEpoch = 0;
  readonly #plan: FetchPlan;
  readonly #fetchesAhead: boolean;
  readonly #fetches: [FetchSource, PlannedFetch][] = [];
  readonly fetchedMs = new Map<AssignedPartition, number>();
  readonly #sessions = NODES.map(() => new Map<string, object>());

  constructor(settings: { fetchesAhead: boolean }) {
    this.#fetchesAhead = settings.fetchesAhead;
    this.#plan = new FetchPlan(this.assignment, this.metadata, {
      ...settings,
      isolationLevel: "read_uncommitted",
    });
    this.elect((partition) => partition % 2);
    for (const partition of PARTITIONS)
      this.assignment.add([{ topic: "t", partition }])[0]!.seek(0);
  }

  elect(leaderOf: (partition: number) => number): void {
    const leaderEpoch = (this.leaderEpoch += 1);
    const partitions = PARTITIONS.map((index) => ({ leaderId: leaderOf(index), leaderEpoch }));
    this.metadata.merge({
      brokers: new Map(NODES.map((nodeId) => [nodeId, { nodeId }])),
      topics: new Map([["t", { name: "t", topicId: "id", error: "NONE", partitions }]]),
    } as unknown as ClusterView);
  }

  check(): void {
    const plan = this.#plan;
    plan.update(this.nowMs);
    for (const nodeId of NODES) {
      const [source, ready] = [plan.sources.get(nodeId), this.#ready(nodeId)];
      const times = ready
        .filter((each) => !hasLag(each))
        .map((each) => this.fetchedMs.get(each) ?? 0);
      assert.deepEqual(numbersOf(source?.readyPartitions() ?? []), numbersOf(ready));
      assert.equal(source?.hasCaughtUp ?? false, times.length > 0);
      assert.equal(source?.hasLagging ?? false, ready.some(hasLag));
      assert.equal(source?.unpolledSinceMs ?? Infinity, Math.min(...times));
    }

    const fetchable = this.#fetchable();
    assert.deepEqual(numbersOf(plan.leaderless), numbersOf(this.#ready(-1)));
    assert.equal(
      plan.waiting().lagging.length > 0,
      NODES.flatMap((id) => this.#ready(id)).some(
        (each) => hasLag(each) && each.bufferedBytes === 0,
      ),
    );
    for (const { retryAtMs } of fetchable)
      assert.ok(retryAtMs <= this.nowMs || plan.retryAtMs <= retryAtMs);

    const buffered = [...this.assignment.partitions].filter((each) => each.bufferedBytes > 0);
    assert.deepEqual(
      Array.from(this.assignment.buffered, (each) => each.partition),
      numbersOf(buffered),
    );
  }

  fetch(nodeId: number, kind: "long poll" | "lagging" | "all"): void {
    const source = this.#plan.sources.get(nodeId);
    if (source === undefined || (kind === "long poll" && source.longPoll.isInFlight)) return;
    const expected = this.#ready(nodeId).filter((each) => kind !== "lagging" || hasLag(each));
    const fetch =
      kind === "long poll"
        ? source.startLongPoll(this.#positionOf)
        : source.startImmediate(kind, this.#positionOf);
    this.#fetches.push([source, fetch]);
    for (const partition of expected) this.inFlight.set(partition, fetch);

    const positions = expected.map(this.#positionOf);
    assert.deepEqual(
      this.#apply(nodeId, fetch.fields),
      new Map(positions.map(({ topicId, draft }) => [`${topicId} ${draft.partition}`, draft])),
    );
    if (fetch.fields.sessionEpoch! <= 0)
      assert.deepEqual(
        fetch.fields.topics[0]?.partitions ?? [],
        positions.map(({ draft }) => draft),
      );
  }

  /** Ends a request. Session id 0 means that the broker has no session. */
  respond(index: number, sessionId: number): void {
    for (const [source, fetch] of this.#fetches.splice(index % this.#fetches.length, 1)) {
      if (fetch.requested === source.longPoll)
        source.session.answered({ sessionId } as FetchResponse);
      fetch.requested.end(this.nowMs);
      for (const [partition, of] of this.inFlight) {
        if (of !== fetch) continue;
        this.inFlight.delete(partition);
        this.fetchedMs.set(partition, this.nowMs);
      }
    }
  }

  #apply(nodeId: number, request: PlannedFetch["fields"]): Map<string, object> {
    const session =
      request.sessionEpoch === -1 ? new Map<string, object>() : this.#sessions[nodeId]!;
    if (request.sessionEpoch === 0) session.clear();
    for (const { topicId, partitions } of request.topics)
      for (const draft of partitions) session.set(`${topicId} ${draft.partition}`, draft);
    for (const { topicId, partitions } of request.forgottenTopicsData ?? [])
      for (const partition of partitions) session.delete(`${topicId} ${partition}`);
    return session;
  }

  readonly #positionOf = ({ topic, partition, fetchOffset }: AssignedPartition): FetchedFrom => {
    const currentLeaderEpoch = this.metadata.partition(topic, partition)?.leaderEpoch ?? -1;
    return {
      topic,
      topicId: "id",
      draft: { partition, fetchOffset, currentLeaderEpoch, partitionMaxBytes: 1 },
    };
  };

  #fetchable(): AssignedPartition[] {
    return inReadOrder(this.assignment.partitions).filter((each) => {
      assert.equal(each.isInFlight, this.inFlight.has(each));
      return each.isFetchable && (this.#fetchesAhead || each.bufferedBytes === 0);
    });
  }

  #ready(nodeId: number): AssignedPartition[] {
    return this.#fetchable().filter(
      (each) =>
        each.retryAtMs <= this.nowMs && fetchNodeOf(each, this.metadata, this.nowMs) === nodeId,
    );
  }
}

const events = {
  longPoll: (model, _, n) => model.fetch(n % 2, "long poll"),
  fetchImmediately: (model, _, n) => model.fetch(n % 2, n < 2 ? "lagging" : "all"),
  respond: (model, { partition }, n) => model.respond(partition, Math.sign(n)),
  wait: (model, _, n) => (model.nowMs += n),
  read: (model) => model.assignment.next(),
  finishChunk: (_, partition) => partition.chunkDone(partition.position),
  seek: (_, partition, n) => partition.seek(n),
  pause: (_, partition, n) => (partition.isPaused = n === 0),
  revoke: (_, partition, n) => (partition.isRevoked = n === 0),
  backOff: (model, partition, n) => (partition.retryAtMs = model.nowMs + (n || Infinity)),
  fillQueue: (_, partition, n) => (partition.isQueueFull = n === 0),
  elect: (model, _, n) =>
    n === 0 ? model.metadata.forget("t") : model.elect((index) => ((index + n) % 3) - 1),
  learnLeader: (model, partition, n) =>
    model.metadata.learnLeader(partition, {
      leaderId: n % 2,
      leaderEpoch: (model.leaderEpoch += 1),
    }),
  reassign({ assignment }, partition, n) {
    assignment.remove([partition]);
    assignment.add([partition])[0]!.seek(n);
  },
  discard(model, partition) {
    partition.discardBuffered();
    // A request that is left early has no end time.
    if (model.inFlight.delete(partition)) model.fetchedMs.set(partition, partition.fetchedMs);
  },
  redirect(model, partition, n) {
    partition.preferredReplica = { nodeId: n % 2, untilMs: model.nowMs + 2 };
    partition.changed();
  },
  receive(_, partition, n) {
    const { fetchOffset } = partition;
    const data = { records: batch(fetchOffset, 1), abortedTransactions: null };
    const options = { isCommittedOnly: false, checkCrcs: false, maxDecompressedBatchBytes: 1_000 };
    partition.highWatermark = fetchOffset + (n === 0 ? 2 : 1);
    partition.add(
      new FetchedChunk(partition, data, { ...options, fetchOffset, serdes: undefined }),
    );
  },
} satisfies Record<string, (model: Model, partition: AssignedPartition, n: number) => unknown>;

test("the planned fetches equal those of a full scan", async () => {
  const name = fc.oneof(
    fc.constantFrom(...(Object.keys(events) as (keyof typeof events)[])),
    fc.constantFrom("longPoll", "respond", "receive", "read", "wait"),
  );
  const steps = fc.array(fc.tuple(name, fc.nat(3), fc.nat(3)), { maxLength: 150, size: "max" });
  const property = fc.property(steps, fc.boolean(), (all, fetchesAhead) => {
    const model = new Model({ fetchesAhead });
    for (const [event, partition, n] of all) {
      events[event](model, model.assignment.find({ topic: "t", partition })!, n);
      model.check();
    }
  });
  await fc.assert(property);
});
