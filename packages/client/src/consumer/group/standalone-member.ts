import { ProtocolError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import type { TopicPartition } from "../topic-partition.ts";
import type {
  GroupMember,
  GroupMetadata,
  LeaveOptions,
  PartitionOwner,
  Subscription,
} from "./group-member.ts";
import { MemberLoop } from "./member-loop.ts";
import { OwnedPartitions } from "./owned-partitions.ts";
import { TopicWatch } from "./topic-watch.ts";

export interface StandaloneMemberOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly owner: PartitionOwner;
}

type Step =
  | { readonly kind: "wait" | "leave" }
  | { readonly kind: "assign" | "lose" | "revoke"; readonly partitions: readonly TopicPartition[] };

/** A consumer without a group. It reads all partitions, including new ones, and never commits. */
export class StandaloneMember implements GroupMember {
  readonly metadata: GroupMetadata = {
    groupId: "",
    memberId: "",
    generationId: -1,
    groupInstanceId: null,
  };
  readonly #owner: PartitionOwner;
  readonly #topicWatch: TopicWatch;
  readonly #loop: MemberLoop<Step>;
  readonly #owned = new OwnedPartitions();
  #isLeaving = false;
  /** Whether the topic metadata was fetched, so that an empty assignment is final. */
  #hasMetadata = false;
  #isAssigned = false;

  constructor({ cluster, settings, owner }: StandaloneMemberOptions) {
    this.#owner = owner;
    this.#topicWatch = new TopicWatch({
      cluster,
      settings,
      onUpdate: () => {
        const { refusal } = cluster.updates;
        if (refusal === undefined) this.#loop.wake();
        else owner.membershipFailed(refusal);
      },
      onError: (error) => owner.membershipFailed(error),
    });
    this.#loop = new MemberLoop({
      clock: cluster.testHooks.closeClock,
      next: () => this.#next(),
      runStep: (step) => this.#runStep(step),
      onFatalError: (error) => owner.membershipFailed(error),
    });
  }

  start(): void {
    this.#loop.start(() => {
      this.#isLeaving = false;
      this.#deferUntilMetadata(this.#topicWatch.start());
    });
  }

  subscribe(subscription: Subscription): boolean {
    this.#deferUntilMetadata(this.#topicWatch.subscribe(subscription));
    return true;
  }

  commit(): Promise<void> {
    return Promise.reject(
      new ProtocolError(
        "INVALID_GROUP_ID",
        "a consumer without a groupId cannot commit offsets. Set groupId, or store offsets " +
          "yourself.",
      ),
    );
  }

  async leave({ timeoutMs }: LeaveOptions): Promise<void> {
    this.#isLeaving = true;
    await this.#loop.end(() => Promise.resolve(), timeoutMs);
    this.#topicWatch.stop();
  }

  enforceRebalance(): void {}

  /** Delays the first assignment until the topic metadata has been fetched. */
  #deferUntilMetadata(lookup: Promise<void>): void {
    this.#hasMetadata = false;
    this.#isAssigned = false;
    void lookup.then(() => {
      this.#hasMetadata = true;
      this.#loop.wake();
    });
  }

  #next(): Step {
    if (this.#isLeaving) {
      const partitions = this.#owned.all;
      return partitions.length > 0 ? { kind: "revoke", partitions } : { kind: "leave" };
    }
    const current = this.#topicWatch.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ index }) => ({ topic: name, partition: index })),
    );
    // A lost partition would restart according to auto.offset.reset.
    const revoked = this.#owned
      .without(current)
      .filter(({ topic }) => !this.#topicWatch.mayStillExist(topic));
    if (revoked.length > 0) return { kind: "lose", partitions: revoked };
    if (!this.#hasMetadata || !this.#topicWatch.isResolved) return { kind: "wait" };
    const added = current.filter((each) => !this.#owned.has(each));
    const hasChanged = added.length > 0 || !this.#isAssigned;
    return hasChanged ? { kind: "assign", partitions: added } : { kind: "wait" };
  }

  async #runStep(step: Step): Promise<void> {
    if (!("partitions" in step)) return;
    const { kind, partitions } = step;
    if (kind === "assign") {
      this.#isAssigned = true;
      this.#owned.add(partitions);
      await this.#owner.partitionsAssigned(partitions);
      return;
    }
    this.#owned.remove(partitions);
    if (kind === "lose") await this.#owner.partitionsLost(partitions);
    else await this.#owner.partitionsRevoked(partitions);
  }
}
