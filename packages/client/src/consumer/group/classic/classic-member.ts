import { errorByCode, type ErrorName } from "@naru/protocol";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { joinGroupCall, type JoinGroupResponse } from "@naru/protocol/messages/join-group";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import { toError } from "@naru/runtime";
import type { Cluster } from "../../../cluster/cluster.ts";
import { loggerOf, type ConsumerSettings } from "../../consumer-settings.ts";
import { errorRules } from "../../error-rules.ts";
import { compareText } from "../assignors/partition-assignor.ts";
import { CommitCalls } from "../commit-calls.ts";
import { GroupCoordinator } from "../group-coordinator.ts";
import type {
  GroupMember,
  GroupMetadata,
  LeaveOptions,
  OffsetToCommit,
  PartitionOwner,
  Subscription,
} from "../group-member.ts";
import { HeartbeatTimer } from "../heartbeat-timer.ts";
import { MemberLoop } from "../member-loop.ts";
import { TopicWatch } from "../topic-watch.ts";
import { ClassicRules, type ClassicStep } from "./classic-rules.ts";
import { GroupLeader } from "./group-leader.ts";
import { leaveGroup } from "./leave-group.ts";
import { readAssignment, subscriptionBytes } from "./membership-codec.ts";
import { RejoinBackoff } from "./rejoin-backoff.ts";

export interface ClassicMemberOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings & { readonly groupId: string };
  readonly owner: PartitionOwner;
}

/** A member of a classic group, in which the leader assigns partitions through SyncGroup. */
export class ClassicMember implements GroupMember {
  mayRemainInGroup = false;
  readonly #options: ClassicMemberOptions;
  readonly #rules: ClassicRules;
  readonly #coordinator: GroupCoordinator;
  readonly #commits: CommitCalls;
  readonly #heartbeats: HeartbeatTimer;
  readonly #watch: TopicWatch;
  readonly #leader: GroupLeader;
  readonly #backoff: RejoinBackoff;
  readonly #loop: MemberLoop<ClassicStep>;
  #joined: JoinGroupResponse | undefined;
  /** Aborts a SyncGroup that is allowed to continue while this member leaves. */
  #pendingSync: AbortController | undefined;
  #leaveCount = 0;
  /** A former member id that could not leave. The next rebalance would wait for its session. */
  #staleMemberId: string | undefined;

  constructor(options: ClassicMemberOptions) {
    const { cluster, settings, owner } = options;
    const { assignors } = settings;
    const { clock } = cluster.runtime;
    this.#options = options;

    this.#rules = new ClassicRules({
      groupId: settings.groupId,
      isCooperative: assignors.every(({ isCooperative }) => isCooperative === true),
      // A static member resumes its session by its instance id.
      memberId: settings.groupInstanceId === null ? settings.previousMemberId : undefined,
    });
    this.#coordinator = new GroupCoordinator(cluster, settings.groupId);
    this.#commits = new CommitCalls({ cluster, settings, coordinator: this.#coordinator });

    this.#heartbeats = new HeartbeatTimer({
      clock,
      logger: loggerOf({ cluster, settings }),
      isAligned: settings.alignsHeartbeats,
      beat: () => this.#beat(),
    });
    this.#watch = new TopicWatch({
      cluster,
      settings,
      onUpdate: () => this.#metadataChanged(),
      onError: (error) => owner.membershipFailed(error),
    });
    this.#leader = new GroupLeader({ cluster, assignors, watch: this.#watch });
    this.#backoff = new RejoinBackoff(cluster, settings);

    this.#loop = new MemberLoop({
      clock: cluster.testHooks.closeClock,
      next: () => this.#rules.next(),
      take: (step, signal) => this.#take(step, signal),
      failed: (error) => this.#rules.failed(error),
    });
  }

  get metadata(): GroupMetadata {
    const { groupId, groupInstanceId } = this.#options.settings;
    const { memberId, generationId } = this.#rules;
    return { groupId, memberId, generationId, groupInstanceId };
  }

  start(): void {
    this.#loop.start(() => {
      const isLookedUp = this.#watch.start();
      if (this.#watch.isByName) this.#ready();
      else void isLookedUp.then(() => this.#ready());
    });
  }

  subscribe(subscription: Subscription): boolean {
    void this.#watch.subscribe(subscription);
    const hasChanged = this.#rules.subscribe(this.#watch.names);
    this.#loop.wake();
    return hasChanged;
  }

  commit(
    offsets: readonly OffsetToCommit[],
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<void> {
    return this.#commits.commit(offsets, {
      ...options,
      member: () => this.metadata,
      isTransient: (error, { generationId, memberId }) => {
        this.#rules.commitRefused(error, generationId);
        this.#loop.wake();
        // The commit raced with the JoinGroup response that carries the member's next generation.
        const isStillMember = this.#rules.generationId >= 0 && this.#rules.memberId === memberId;
        return (
          error === "REBALANCE_IN_PROGRESS" || (error === "ILLEGAL_GENERATION" && isStillMember)
        );
      },
      owns: () => this.#rules.owns(offsets),
    });
  }

  async leave({ timeoutMs, ...options }: LeaveOptions): Promise<void> {
    if (!this.#loop.isRunning) return;
    this.mayRemainInGroup = true;
    this.#rules.leave();
    if (this.#pendingSync === undefined) this.#coordinator.stopWaiting();
    await this.#loop.end(() => this.#sendLeave(options), timeoutMs);
    this.#pendingSync?.abort();
    this.#watch.stop();
    this.#coordinator.close();
  }

  enforceRebalance(reason = "the application requested a rebalance"): void {
    this.#rules.rejoin(reason);
    this.#loop.wake();
  }

  async #take(step: ClassicStep, signal: AbortSignal): Promise<void> {
    const { owner } = this.#options;

    switch (step.kind) {
      case "join":
        // After a backoff, the state machine may require another step first.
        await (this.#backoff.isDue ? this.#backoff.wait(signal) : this.#join(signal));
        break;
      case "sync":
        await this.#syncUnlessLeaving(this.#joined!, signal);
        break;
      case "revoke":
        await owner.partitionsRevoked(step.partitions);
        this.#rules.done(step);
        break;
      case "lose":
        await owner.partitionsLost(step.partitions);
        this.#rules.done(step);
        break;
      case "assign":
        await owner.partitionsAssigned(step.partitions);
        this.#rules.done(step);
        break;
      case "fail":
        void this.#sendLeave({ reason: `the member failed: ${step.error.message}` });
        owner.membershipFailed(step.error);
        break;
      case "wait":
      case "leave":
        break;
    }
  }

  async #join(signal: AbortSignal): Promise<void> {
    const { settings } = this.#options;
    const { groupId, sessionTimeoutMs, groupInstanceId, maxPollIntervalMs } = settings;
    const { memberId, joinReason, lastAssignment, owned, topics } = this.#rules;
    const leaveCount = this.#leaveCount;

    if (owned.length === 0) this.#heartbeats.stop();
    if (this.#staleMemberId !== undefined) void this.#leaveAs(this.#staleMemberId, "it rejoins");
    this.#rules.joining();
    this.#options.owner.lease?.joining();
    this.#options.owner.joining?.();

    const subscription = {
      topics: topics.toSorted(compareText),
      ownedPartitions: owned,
      generationId: lastAssignment.generationId,
      rackId: settings.clientRack === "" ? null : settings.clientRack,
    };
    const protocols = settings.assignors.map((assignor) => {
      if ("assignBytes" in assignor) return assignor.protocol();
      const userData = assignor.userData?.(lastAssignment) ?? null;
      return { name: assignor.name, metadata: subscriptionBytes({ ...subscription, userData }) };
    });

    const response = await this.#coordinator.request(
      joinGroupCall,
      {
        groupId,
        sessionTimeoutMs,
        rebalanceTimeoutMs: maxPollIntervalMs,
        memberId,
        groupInstanceId,
        protocolType: "consumer",
        protocols,
        reason: joinReason.slice(0, REASON_LENGTH_MAX),
      },
      { waitsMs: maxPollIntervalMs, signal },
    );
    // The member left while the request was in flight. Heartbeats would keep it in the group.
    if (leaveCount !== this.#leaveCount) return;

    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      this.#rules.joinRefused(error, response.memberId);
      this.#backoff.rejected(error);
      return;
    }

    this.#joined = response;
    this.#rules.joined(response);
    this.#options.owner.joined?.(response);
    this.#heartbeats.start(settings.heartbeatIntervalMs);
  }

  /**
   * A leader that owns partitions completes its SyncGroup even while leaving. The coordinator
   * rejects all commits until it has the assignment, including this member's final commit.
   */
  async #syncUnlessLeaving(joined: JoinGroupResponse, leaving: AbortSignal): Promise<void> {
    const mustSync = joined.leader === joined.memberId && this.#rules.owned.length > 0;
    this.#pendingSync = mustSync ? new AbortController() : undefined;
    try {
      await this.#sync(joined, this.#pendingSync?.signal ?? leaving);
    } finally {
      this.#pendingSync = undefined;
    }
  }

  async #sync(joined: JoinGroupResponse, signal: AbortSignal): Promise<void> {
    const { groupId, groupInstanceId, maxPollIntervalMs } = this.#options.settings;
    const { memberId, generationId } = this.#rules;
    const isLeader = joined.leader === memberId;
    if (!isLeader) this.#leader.resign();

    const sentMs = this.#options.cluster.runtime.clock.monotonicMs();
    const response = await this.#coordinator.request(
      syncGroupCall,
      {
        groupId,
        generationId,
        memberId,
        groupInstanceId,
        protocolType: "consumer",
        protocolName: joined.protocolName,
        assignments: isLeader ? await this.#leader.assign(joined) : [],
      },
      { waitsMs: maxPollIntervalMs, signal },
    );

    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      this.#rules.syncRefused(error);
      this.#backoff.rejected(error);
      return;
    }

    this.#backoff.synced();
    this.#renewLease(sentMs, "NONE");

    const assignment = readAssignment(response.assignment);
    const { assignors } = this.#options.settings;
    const assignor = assignors.find(({ name }) => name === joined.protocolName);
    if (assignor !== undefined && "onAssignment" in assignor) assignor.onAssignment(assignment);
    this.#rules.synced(assignment.partitions);
  }

  async #beat(): Promise<void> {
    const { groupId, groupInstanceId, sessionTimeoutMs: timeoutMs } = this.#options.settings;
    const { memberId, generationId, needsHeartbeats } = this.#rules;
    if (!needsHeartbeats) return;

    const request = { groupId, generationId, memberId, groupInstanceId };
    const { cluster, owner } = this.#options;
    const sentMs = cluster.runtime.clock.monotonicMs();
    try {
      const response = await this.#coordinator.request(heartbeatCall, request, {
        timeoutMs,
        rules: errorRules.heartbeat,
      });

      const error = errorByCode(response.errorCode);
      if (error !== "NONE") this.#rules.heartbeatRefused(error, generationId);
      this.#backoff.heartbeatAnswered(error);
      this.#renewLease(sentMs, error);
      owner.heartbeatAnswered?.(error);
    } catch (error) {
      // The coordinator is unreachable. A later response will show whether the member was removed.
      owner.heartbeatFailed?.(toError(error));
    }

    this.#loop.wake();
  }

  #renewLease(sentMs: number, error: ErrorName): void {
    const { lease } = this.#options.owner;
    if (lease === undefined || (error !== "NONE" && error !== "REBALANCE_IN_PROGRESS")) return;

    lease.renew(sentMs, { isStable: error === "NONE" });
    // The request was retried for too long to prove that the membership is current.
    if (error === "NONE" && lease.blocksRecords()) this.#heartbeats.beatNow();
  }

  #ready(): void {
    this.#rules.subscribe(this.#watch.names);
    this.#rules.start();
    this.#loop.wake();
  }

  #metadataChanged(): void {
    this.#rules.subscribe(this.#watch.names);
    if (this.#leader.isOutdated) this.#rules.rejoin("the partitions of the group's topics changed");
    this.#loop.wake();
  }

  /** Sends LeaveGroup. A static member skips it unless leaving permanently, as it may restart. */
  async #sendLeave(options: Omit<LeaveOptions, "timeoutMs">): Promise<void> {
    const { reason, isPermanent = false, staysInGroup = false } = options;
    const { settings } = this.#options;
    const { memberId } = this.#rules;
    this.#leaveCount += 1;
    this.#backoff.reset();
    this.#heartbeats.stop();
    this.#rules.ended();

    const isStatic = settings.groupInstanceId !== null;
    if (memberId === "" || staysInGroup || (isStatic && !isPermanent)) return;
    await this.#leaveAs(memberId, reason.slice(0, REASON_LENGTH_MAX));
    this.mayRemainInGroup = this.#staleMemberId !== undefined;
  }

  async #leaveAs(memberId: string, reason: string): Promise<void> {
    const hasLeft = await leaveGroup(this.#coordinator, this.#options.settings, {
      memberId,
      reason,
    });
    this.#staleMemberId = hasLeft ? undefined : memberId;
  }
}

/** Kafka's clients truncate the join and leave reason to this length (KIP-800). */
const REASON_LENGTH_MAX = 255;
