/**
 * Confirms the metadata with several brokers. A broker that was frozen, or is cut off from the
 * controller, is stale: it still claims its partitions, reports old end offsets and rejects valid
 * offsets. The other brokers omit it from their broker lists, and report higher leader epochs.
 *
 *   broker 1   brokers 1 2 3   orders-0: leader 1, epoch 4   ignored, because others omit broker 1
 *   broker 2   brokers   2 3   orders-0: leader 2, epoch 5
 *   broker 3   brokers   2 3   orders-0: leader 2, epoch 5
 *
 * Invariant: a caller's round of requests starts after its call. A leader that the round confirms
 * therefore has every record that was acknowledged before the call.
 *
 * It does not protect a client that reaches only stale brokers, or whose whole sample is stale.
 */
import { ConnectionError } from "@naru/protocol";
import { waitAtMost, type Logger } from "@naru/runtime";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { RetryPolicy } from "../retry.ts";
import { addressName } from "./address-name.ts";
import {
  BrokerSample,
  RESPONSES_NEEDED,
  type Sample,
  type SampledCluster,
  type SampledView,
} from "./broker-sample.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { Connections } from "./connections.ts";
import { planLeaderRequest } from "./leader-request.ts";
import type { MetadataUpdates } from "./metadata-updates.ts";

/** The part of `Cluster` that cross-checks use. */
interface CheckedCluster extends SampledCluster {
  readonly logger: Logger;
  readonly retry: RetryPolicy;
  readonly updates: MetadataUpdates;
  refresh(topics: readonly string[]): Promise<unknown>;
}

/** A round of requests that has not started yet. All callers until then share it. */
interface NextRound {
  readonly partitions: Map<string, Set<number>>;
  isThorough: boolean;
  awaitsDistant: boolean;
  /** Resolves when the prompt responses have been applied. */
  readonly done: Promise<RoundResult>;
}

/** The call that waits for a cross-check. */
export interface Lookup {
  readonly timeoutMs?: number | undefined;
}

interface RoundResult {
  readonly views: readonly SampledView[];
  readonly eventual: Sample["eventual"];
}

export class CrossCheck {
  readonly #cluster: CheckedCluster;
  readonly #sample: BrokerSample;
  readonly #isEnabled: boolean;
  /** The log levels at which the current lack of confirmation has been reported. */
  readonly #loggedLevels = new Set<"info" | "warn">();
  #lastRound: Promise<unknown> = Promise.resolve();
  #nextRound: NextRound | undefined;
  #isClosed = false;

  constructor(cluster: CheckedCluster, connections: Connections, options: { isEnabled: boolean }) {
    this.#cluster = cluster;
    this.#sample = new BrokerSample(cluster, connections);
    this.#isEnabled = options.isEnabled;
  }

  /** Whether there is a second broker to compare with. A proxy may give all the same address. */
  get isPossible(): boolean {
    const { brokers } = this.#cluster.metadata;
    if (!this.#isEnabled || brokers.size < RESPONSES_NEEDED) return false;
    return new Set(Array.from(brokers.values(), addressName)).size >= RESPONSES_NEEDED;
  }

  /**
   * Updates the broker list, and the topics whose cached epochs are disputed. Returns whether any
   * broker responded, and never rejects.
   */
  async run(): Promise<boolean> {
    const { disputedTopics } = this.#cluster.metadata;
    const disputed = disputedTopics.map(({ name }) => ({ topic: name, partition: 0 }));
    const round = this.#joinRound(disputed);
    round.awaitsDistant = true;

    const { views } = await round.done;
    return views.length > 0;
  }

  /**
   * Confirms the leaders of these partitions for a lookup. Takes at most half of the lookup's
   * timeout, and never rejects. Returns the ids of this cluster's brokers that responded.
   */
  async confirmLeaders(
    partitions: readonly TopicPartition[],
    { timeoutMs }: Lookup = {},
  ): Promise<number[]> {
    if (!this.isPossible) return [];

    let responded: readonly SampledView[] = [];
    const done = this.#joinRound(partitions).done.then(({ views }) => {
      responded = views;
      if (views.length > 0 && !this.#isConfirmed(views))
        this.#logUnconfirmed("info", views, "Offset lookups continue");
    });
    const { runtime, retry } = this.#cluster;
    await waitAtMost(runtime.clock, (timeoutMs ?? retry.timeoutMs) / 2, done);

    return responded.filter(this.#isOfThisCluster).map(({ nodeId }) => nodeId);
  }

  /**
   * Confirms the broker list, so that coordinators and metadata come from current brokers. Rejects
   * only if a new client cannot load its first metadata.
   */
  async confirmBrokers(lookup: Lookup = {}): Promise<void> {
    if (this.#isEnabled && !this.#cluster.metadata.isLoaded) await this.#cluster.refresh([]);

    // A late response corrects only leaders, so a stale coordinator would stay in use.
    if (this.isPossible) this.#joinRound([]).awaitsDistant = true;
    await this.confirmLeaders([], lookup);
  }

  /**
   * Like `confirmLeaders`, before a step that discards something, such as "an offset reset". Also
   * waits for slow brokers. Rejects with a retriable error if no broker responds.
   */
  async confirmBefore(step: string, partitions: readonly TopicPartition[]): Promise<void> {
    if (!this.isPossible) return;

    const round = this.#joinRound(partitions);
    round.isThorough = round.awaitsDistant = true;
    const { views: prompt, eventual } = await round.done;
    if (this.#isConfirmed(prompt)) return;

    const views = await eventual();
    if (views.length === 0)
      throw new ConnectionError(`no broker responded to the metadata cross-check before ${step}.`);

    if (views.length > prompt.length) this.#apply(views);
    if (!this.#isConfirmed(views)) this.#logUnconfirmed("warn", views, `Continuing with ${step}`);
  }

  /** Ignores the outcome of the requests that closing the connections will fail. */
  close(): void {
    this.#isClosed = true;
  }

  #joinRound(partitions: readonly TopicPartition[]): NextRound {
    this.#nextRound ??= {
      partitions: new Map(),
      isThorough: false,
      awaitsDistant: false,
      done: this.#lastRound.then(() => this.#runRound(this.#nextRound!)),
    };
    this.#lastRound = this.#nextRound.done;

    for (const { topic, partition } of partitions)
      this.#nextRound.partitions.getOrInsertComputed(topic, () => new Set()).add(partition);
    return this.#nextRound;
  }

  async #runRound({ partitions, isThorough, awaitsDistant }: NextRound): Promise<RoundResult> {
    this.#nextRound = undefined;
    const { metadata } = this.#cluster;
    const request = planLeaderRequest(metadata, partitions);
    // The broker list of a late response may be outdated, but leader epochs only increase.
    const onLate = (late: SampledView): void => {
      if (this.#isOfThisCluster(late)) metadata.learnLeaders(late.leaders);
    };
    const { prompt, eventual } = this.#sample.request(request, {
      isThorough,
      awaitsDistant,
      onLate,
    });

    const views = await prompt;
    this.#apply(views);
    return { views, eventual };
  }

  #isConfirmed(views: readonly SampledView[]): boolean {
    return views.length >= RESPONSES_NEEDED || !this.isPossible;
  }

  readonly #isOfThisCluster = ({ view }: SampledView): boolean =>
    view.clusterId === this.#cluster.metadata.clusterId;

  #apply(sampled: readonly SampledView[]): void {
    if (this.#isClosed) return;

    const { metadata } = this.#cluster;
    const views = sampled.filter(this.#isOfThisCluster);
    if (sampled.length >= RESPONSES_NEEDED) this.#loggedLevels.clear();

    // A healthy broker can lag too, so the broker list changes only if the current ones agree.
    const [first, ...others] = views
      .filter(({ nodeId }) => views.every(({ view }) => view.brokers.has(nodeId)))
      .map(({ view }) => view);
    const isAgreed = first !== undefined && others.every((view) => hasSameBrokers(view, first));
    if (isAgreed && !hasSameAddresses(metadata, first)) this.#changeBrokers(first);

    if (views.length >= RESPONSES_NEEDED) metadata.settleDisputes(views.map(({ view }) => view));
    for (const { leaders } of views) metadata.learnLeaders(leaders);
  }

  #changeBrokers(view: ClusterView): void {
    const { metadata, logger, updates } = this.#cluster;
    for (const broker of metadata.brokers.values()) {
      if (view.brokers.has(broker.nodeId)) continue;
      logger.info(
        `metadata: the cluster no longer lists broker ${broker.nodeId} (${addressName(broker)}).`,
      );
    }

    metadata.merge(view);
    // The update moves the producers and consumers to the new leaders.
    void updates.update();
  }

  #logUnconfirmed(level: "info" | "warn", [only]: readonly SampledView[], outcome: string): void {
    if (this.#isClosed || this.#loggedLevels.has(level)) return;

    this.#loggedLevels.add(level);
    this.#cluster.logger[level](
      `metadata: only broker ${only!.nodeId} responded to a cross-check, so the client cannot ` +
        `tell whether that broker is stale. ${outcome}. If the other brokers are unreachable by ` +
        "design, set metadataCrossCheck to false.",
    );
  }
}

function hasSameAddresses(cached: Pick<ClusterView, "brokers">, view: ClusterView): boolean {
  return (
    hasSameBrokers(cached, view) &&
    [...view.brokers.values()].every(
      (broker) => addressName(broker) === addressName(cached.brokers.get(broker.nodeId)!),
    )
  );
}

function hasSameBrokers(a: Pick<ClusterView, "brokers">, b: Pick<ClusterView, "brokers">): boolean {
  return (
    a.brokers.size === b.brokers.size && [...a.brokers.keys()].every((id) => b.brokers.has(id))
  );
}
