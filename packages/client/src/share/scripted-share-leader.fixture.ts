// Shared by the share consumer's tests: a fetcher, and a leader whose responses are scripted.
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeShareAcknowledgeRequest,
  encodeShareAcknowledgeResponse,
} from "@naru/protocol/messages/share-acknowledge";
import {
  decodeShareFetchRequest,
  encodeShareFetchResponse,
  type ShareFetchRequest,
  type ShareFetchResponseDraft,
  type ShareFetchResponsePartitionDataDraft as PartitionDraft,
} from "@naru/protocol/messages/share-fetch";
import type { Cluster } from "../cluster/cluster.ts";
import { batch } from "../consumer/scripted-log.fixture.ts";
import { ErrorReporter } from "../error-reporter.ts";
import { script, ScriptedCluster, TOPIC_ID } from "../scripted-broker.fixture.ts";
import type { Topic } from "../serdes/topic.ts";
import type { AcquisitionLock } from "./acquisition-lock.ts";
import { ShareBuffer } from "./share-buffer.ts";
import { shareSettings, type ShareConsumerOptions } from "./share-consumer-options.ts";
import { ShareFetcher } from "./share-fetcher.ts";
import { ShareMonitor } from "./share-monitor.ts";

/** The acknowledgement types by their value on the wire (KIP-932, KIP-1222). */
const TYPES = ["gap", "accept", "release", "reject", "renew"];

/** The deviations of one response from a success without records. Locks last 3,000 ms. */
export interface Reply extends Partial<ShareFetchResponseDraft> {
  readonly fault?: "hang-up" | "silent";
  readonly delayMs?: number;
  readonly partitions?: Readonly<Record<number, Partial<PartitionDraft>>>;
}

/** Returns the fields of a partition that acquires `count` records. */
export function acquired(firstOffset: number, count = 1): Partial<PartitionDraft> {
  const range = { firstOffset, lastOffset: firstOffset + count - 1, deliveryCount: 1 };
  return { records: batch(firstOffset, count), acquiredRecords: [range] };
}

/** Returns a reply in which partition 0 has this error. */
export function failing(error: ErrorName): Reply {
  return { partitions: { 0: { errorCode: codeOf(error) } } };
}

/** Handles ShareFetch and ShareAcknowledge with one of `replies` each. */
class ScriptedShareLeader {
  /** The requests, as in "fetch 2, t-0 accept 0-4, forget t-1". The number is the epoch. */
  readonly requests: string[] = [];
  readonly arrivalsMs: number[] = [];
  readonly fetches: ShareFetchRequest[] = [];
  readonly replies: Reply[] = [];
  readonly #cluster: ScriptedCluster;

  constructor(cluster: ScriptedCluster) {
    this.#cluster = cluster;
    cluster.on(
      apis.ShareFetch,
      script(decodeShareFetchRequest, encodeShareFetchResponse, (request) => {
        this.fetches.push(request);
        const forgotten = request.forgottenTopicsData.flatMap(({ partitions }) => partitions);
        return this.#respond("fetch", request, forgotten);
      }),
    );
    cluster.on(
      apis.ShareAcknowledge,
      script(decodeShareAcknowledgeRequest, encodeShareAcknowledgeResponse, (request) =>
        this.#respond(request.isRenewAck ? "renew" : "acknowledge", request, []),
      ),
    );
  }

  #respond(
    name: string,
    { shareSessionEpoch, topics }: Pick<ShareFetchRequest, "shareSessionEpoch" | "topics">,
    forgotten: readonly number[],
  ): Promise<ShareFetchResponseDraft> | "hang-up" | "silent" {
    const listed = topics.flatMap(({ partitions }) => partitions);
    const parts = listed.map(({ partitionIndex, acknowledgementBatches }) => {
      const ranges = acknowledgementBatches.map(
        (each) => ` ${TYPES[each.acknowledgeTypes[0]!]} ${each.firstOffset}-${each.lastOffset}`,
      );
      return `t-${partitionIndex}${ranges.join("")}`;
    });
    const forgets = forgotten.map((partition) => `forget t-${partition}`);
    this.requests.push([`${name} ${shareSessionEpoch}`, ...parts, ...forgets].join(", "));
    this.arrivalsMs.push(this.#cluster.nowMs);
    const { fault, delayMs = 0, partitions: own = {}, ...fields } = this.replies.shift() ?? {};
    if (fault !== undefined) return fault;
    const indexes = [...listed.map((each) => each.partitionIndex), ...Object.keys(own).map(Number)];
    const partitions = Array.from(new Set(indexes), (partitionIndex) => ({
      partitionIndex,
      errorCode: 0,
      acknowledgeErrorCode: 0,
      currentLeader: { leaderId: -1, leaderEpoch: -1 },
      records: new Uint8Array(0),
      acquiredRecords: [],
      ...own[partitionIndex],
    }));
    return this.#cluster.sim.clock.after(delayMs).then(() => ({
      throttleTimeMs: 0,
      errorCode: 0,
      acquisitionLockTimeoutMs: 3_000,
      responses: [{ topicId: TOPIC_ID, partitions }],
      nodeEndpoints: [],
      ...fields,
    }));
  }
}

interface RigOptions extends Partial<ShareConsumerOptions> {
  /** Whether the application is a listener, which is notified of changes. */
  readonly hasSink?: boolean;
  readonly serdes?: Topic;
}

/** A fetcher, its leader, and the parts of the share consumer around it. */
export interface FetcherRig {
  readonly cluster: ScriptedCluster;
  readonly client: Cluster;
  readonly leader: ScriptedShareLeader;
  readonly fetcher: ShareFetcher;
  readonly buffer: ShareBuffer;
  readonly monitor: ShareMonitor;
  readonly sink: { changedCount: number };
  readonly assign: (...partitions: number[]) => void;
  /** Requests one fetch per reply, and lets one millisecond pass. */
  readonly fetch: (...replies: Reply[]) => Promise<void>;
  /** Acquires records of t-0, and returns their locks. */
  readonly acquire: (firstOffset: number, count?: number) => Promise<AcquisitionLock[]>;
}

/** Starts a fetcher for t-0 at broker 1, on a network without latency. It requests 3 records. */
export async function startFetcher({
  hasSink = false,
  serdes,
  ...options
}: RigOptions = {}): Promise<FetcherRig> {
  const cluster = await ScriptedCluster.start({ networkLatencyMsMax: 0 });
  cluster.topics.set("t", { leaders: [1, 1] });
  const leader = new ScriptedShareLeader(cluster);
  const client = cluster.client({ requestTimeoutMs: 10_000 });
  await cluster.run(client.updates.update(["t"]));
  await cluster.pass(1_000);
  let wantedFetchCount = 0;
  const sink = {
    changedCount: 0,
    demand: () => (leader.fetches.length < wantedFetchCount ? 3 : 0),
    changed: () => void (sink.changedCount += 1),
  };
  const { clock } = cluster.sim;
  const buffer = new ShareBuffer({ clock, sink, decode: undefined, onDemand() {} });
  const monitor = new ShareMonitor("g", client.logger);
  const fetcher = new ShareFetcher(1, {
    errorReporter: new ErrorReporter(client.logger, "share group g", client.runtime.clock),
    cluster: client,
    settings: shareSettings({ groupId: "g", topics: ["t"], ...options }),
    memberId: "m",
    buffer,
    monitor,
    sink: hasSink ? sink : undefined,
    serdes: new Map(serdes && [["t", serdes]]),
  });
  const assign = (...partitions: number[]): void =>
    fetcher.assign(partitions.map((partition) => ({ topic: "t", topicId: TOPIC_ID, partition })));
  const fetch = (...replies: Reply[]): Promise<void> => {
    wantedFetchCount = leader.fetches.length + replies.length;
    leader.replies.push(...replies);
    fetcher.wake();
    return cluster.pass(1);
  };
  const acquire = async (firstOffset: number, count = 1): Promise<AcquisitionLock[]> => {
    await fetch({ partitions: { 0: acquired(firstOffset, count) } });
    return buffer.take(count).map(({ lock }) => lock);
  };
  assign(0);
  return { cluster, client, leader, fetcher, buffer, monitor, sink, assign, fetch, acquire };
}

/** Returns a lock's state, or the error code with which it was lost. */
export function outcomeOf({ state, error }: AcquisitionLock): string {
  return (error as { code?: string } | undefined)?.code ?? state;
}
