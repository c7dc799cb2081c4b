import { errorByCode, type ErrorName } from "@naru/protocol";
import { heartbeatCall } from "@naru/protocol/messages/heartbeat";
import { joinGroupCall, type JoinGroupResponse } from "@naru/protocol/messages/join-group";
import { syncGroupCall } from "@naru/protocol/messages/sync-group";
import { toError } from "@naru/runtime";
import { abortable } from "../../../abortable.ts";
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
import { ClassicStateMachine, type ClassicStep } from "./classic-state-machine.ts";
import { GroupLeader } from "./group-leader.ts";
import { leaveGroup } from "./leave-group.ts";
import { readAssignment, subscriptionBytes } from "./membership-codec.ts";
import { RejoinBackoff } from "./rejoin-backoff.ts";
import { mayHaveUnownedPartitions } from "./unowned-partitions.ts";

export interface ClassicMemberOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings & { readonly groupId: string };
  readonly owner: PartitionOwner;
}

/** A member of a classic group, in which the leader assigns partitions through SyncGroup. */
export class ClassicMember implements GroupMember {
  mayRemainInGroup = false;
  readonly #options: ClassicMemberOptions;
  readonly #state: ClassicStateMachine;
  readonly #coordinator: GroupCoordinator;
  readonly #commits: CommitCalls;
  readonly #heartbeats: HeartbeatTimer;
  readonly #topicWatch: TopicWatch;
  readonly #leader: GroupLeader;
  readonly #backoff: RejoinBackoff;
  readonly #loop: MemberLoop<ClassicStep>;
  #joinResponse: JoinGroupResponse | undefined;
  #joinSentMs = 0;
  /** Aborts a JoinGroup that is allowed to continue while this member leaves. */
  #pendingJoin: AbortController | undefined;
  /** Aborts a SyncGroup that is allowed to continue while this member leaves. */
  #pendingSync: AbortController | undefined;
  #leaveCount = 0;
  /** Whether the next assignment may be that of an earlier member with this instance id. */
  #isResuming = false;
  /** A former member id that could not leave. The next rebalance would wait for its session. */
  #staleMemberId: string | undefined;

  constructor(options: ClassicMemberOptions) {
    const { cluster, settings, owner } = options;
    const { assignors } = settings;
    const { clock } = cluster.runtime;
    this.#options = options;

    this.#state = new ClassicStateMachine({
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
      sendHeartbeat: () => this.#sendHeartbeat(),
    });
    this.#topicWatch = new TopicWatch({
      cluster,
      settings,
      onUpdate: () => this.#metadataChanged(),
      onError: (error) => owner.membershipFailed(error),
    });
    this.#leader = new GroupLeader({ cluster, assignors, watch: this.#topicWatch });
    this.#backoff = new RejoinBackoff(cluster, settings);

    this.#loop = new MemberLoop({
      clock: cluster.testHooks.closeClock,
      next: () => this.#state.next(),
      runStep: (step, signal) => this.#runStep(step, signal),
      onFatalError: (error) => this.#state.onFatalError(error),
    });
  }

  get metadata(): GroupMetadata {
    const { groupId, groupInstanceId } = this.#options.settings;
    const { memberId, generationId } = this.#state;
    return { groupId, memberId, generationId, groupInstanceId };
  }

  start(): void {
    this.#loop.start(() => {
      const topicLookup = this.#topicWatch.start();
      if (this.#topicWatch.isByName) this.#onTopicsKnown();
      else void topicLookup.then(() => this.#onTopicsKnown());
    });
  }

  subscribe(subscription: Subscription): boolean {
    void this.#topicWatch.subscribe(subscription);
    const hasChanged = this.#state.subscribe(this.#topicWatch.names);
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
        this.#state.onCommitError(error, generationId);
        this.#loop.wake();
        // The commit raced with the JoinGroup response that carries the member's next generation.
        const isStillMember = this.#state.generationId >= 0 && this.#state.memberId === memberId;
        return (
          error === "REBALANCE_IN_PROGRESS" || (error === "ILLEGAL_GENERATION" && isStillMember)
        );
      },
      owns: () => this.#state.owns(offsets),
    });
  }

  async leave({ timeoutMs, ...options }: LeaveOptions): Promise<void> {
    if (!this.#loop.isRunning) return;
    this.mayRemainInGroup = true;
    this.#state.leave();
    if ((this.#pendingJoin ?? this.#pendingSync) === undefined)
      this.#coordinator.cancelRebalanceRequests();
    await this.#loop.end(() => this.#sendLeave(options), timeoutMs);
    this.#pendingSync?.abort();
    this.#topicWatch.stop();
    this.#coordinator.close();
  }

  enforceRebalance(reason = "the application requested a rebalance"): void {
    this.#state.rejoin(reason);
    this.#loop.wake();
  }

  async #runStep(step: ClassicStep, signal: AbortSignal): Promise<void> {
    const { owner } = this.#options;

    switch (step.kind) {
      case "join":
        // After a backoff, the state machine may require another step first.
        await (this.#backoff.isDue ? this.#backoff.wait(signal) : this.#joinUnlessLeaving(signal));
        break;
      case "sync":
        await this.#syncUnlessLeaving(this.#joinResponse!, signal);
        break;
      case "revoke":
        await owner.partitionsRevoked(step.partitions);
        this.#state.onStepDone(step);
        break;
      case "lose":
        await owner.partitionsLost(step.partitions);
        this.#state.onStepDone(step);
        break;
      case "assign":
        await owner.partitionsAssigned(step.partitions);
        this.#state.onStepDone(step);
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

  /**
   * A member that owns partitions needs the next generation for its final commit. If it begins to
   * leave, its JoinGroup therefore continues beside the revocation, until it sends LeaveGroup.
   */
  async #joinUnlessLeaving(leaveSignal: AbortSignal): Promise<void> {
    // A static member sends no LeaveGroup, so no rebalance would assign what this one revokes.
    const isStatic = this.#options.settings.groupInstanceId !== null;
    if (isStatic || this.#state.owned.length === 0) return this.#join(leaveSignal);

    const { signal } = (this.#pendingJoin = new AbortController());
    const joined = this.#join(signal);
    try {
      await abortable({ signal: leaveSignal }, () => joined);
    } finally {
      // If the join or the sync fails, the commit fails too, and reports that.
      if (leaveSignal.aborted) joined.then(() => this.#syncAsLeader(signal)).catch(() => {});
      else this.#pendingJoin = undefined;
    }
  }

  async #syncAsLeader(signal: AbortSignal): Promise<void> {
    const { isJoined, memberId } = this.#state;
    if (isJoined && this.#joinResponse!.leader === memberId)
      await this.#sync(this.#joinResponse!, signal);
  }

  async #join(signal: AbortSignal): Promise<void> {
    const { settings } = this.#options;
    const { groupId, sessionTimeoutMs, groupInstanceId, maxPollIntervalMs } = settings;
    const { memberId, joinReason, lastAssignment, owned, topics } = this.#state;
    const leaveCount = this.#leaveCount;

    if (owned.length === 0) this.#heartbeats.stop();
    if (this.#staleMemberId !== undefined) void this.#leaveAs(this.#staleMemberId, "it rejoins");
    if (groupInstanceId !== null && memberId === "") this.#isResuming = true;
    this.#state.onJoinSent();
    this.#joinSentMs = this.#options.cluster.runtime.clock.monotonicMs();
    this.#options.owner.lease?.joining();
    this.#options.owner.joining?.();

    const subscription = {
      topics: topics.toSorted(compareText),
      ownedPartitions: owned,
      generationId: lastAssignment.generationId,
      rackId: settings.clientRack === "" ? null : settings.clientRack,
    };
    const isListener = settings.listenerLogger !== undefined;
    const protocols = settings.assignors.map((assignor) => {
      if ("assignBytes" in assignor) return assignor.protocol();
      const userData = assignor.userData?.(lastAssignment) ?? null;
      const metadata = subscriptionBytes({ ...subscription, userData }, { isListener });
      return { name: assignor.name, metadata };
    });

    const response = await this.#coordinator.requestUnlessLeaving(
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
      { rebalanceWaitMs: maxPollIntervalMs, signal },
    );
    // The member left while the request was in flight. Heartbeats would keep it in the group.
    if (leaveCount !== this.#leaveCount) return;

    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      this.#state.onJoinError(error, response.memberId);
      this.#backoff.onRejected(error);
      return;
    }

    this.#joinResponse = response;
    this.#state.onJoined(response);
    this.#options.owner.joined?.(response);
    this.#heartbeats.start(settings.heartbeatIntervalMs);
  }

  /**
   * A leader that owns partitions completes its SyncGroup even while leaving. The coordinator
   * rejects all commits until it has the assignment, including this member's final commit.
   */
  async #syncUnlessLeaving(joined: JoinGroupResponse, leaveSignal: AbortSignal): Promise<void> {
    const mustSync = joined.leader === joined.memberId && this.#state.owned.length > 0;
    this.#pendingSync = mustSync ? new AbortController() : undefined;
    try {
      await this.#sync(joined, this.#pendingSync?.signal ?? leaveSignal);
    } finally {
      this.#pendingSync = undefined;
    }
  }

  async #sync(joined: JoinGroupResponse, signal: AbortSignal): Promise<void> {
    const { groupId, groupInstanceId, maxPollIntervalMs } = this.#options.settings;
    const { memberId, generationId } = this.#state;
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
      { rebalanceWaitMs: maxPollIntervalMs, signal },
    );

    const error = errorByCode(response.errorCode);
    if (error !== "NONE") {
      this.#state.onSyncError(error);
      this.#backoff.onRejected(error);
      return;
    }

    this.#backoff.onSynced();
    this.#renewLeaseAfterSync(sentMs);

    const assignment = readAssignment(response.assignment);
    const { assignors } = this.#options.settings;
    const assignor = assignors.find(({ name }) => name === joined.protocolName);
    if (assignor !== undefined && "onAssignment" in assignor) assignor.onAssignment(assignment);
    this.#state.onSynced(assignment.partitions);

    if (this.#isResuming && assignor?.isCooperative === true) void this.#rejoinIfUnowned();
    this.#isResuming = false;
  }

  /** Starts the second round of a cooperative rebalance, if the earlier member did not. */
  async #rejoinIfUnowned(): Promise<void> {
    const { cluster, settings } = this.#options;
    const { generationId, topics } = this.#state;
    const check = { cluster, coordinator: this.#coordinator, groupId: settings.groupId, topics };

    if ((await mayHaveUnownedPartitions(check)) && generationId === this.#state.generationId)
      this.enforceRebalance("partitions have no owner after the restart of a static member");
  }

  async #sendHeartbeat(): Promise<void> {
    const { groupId, groupInstanceId, sessionTimeoutMs: timeoutMs } = this.#options.settings;
    const { memberId, generationId, needsHeartbeats } = this.#state;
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
      if (error !== "NONE") this.#state.onHeartbeatError(error, generationId);
      this.#backoff.onHeartbeatResponse(error);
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
    if (error === "NONE" && lease.blocksRecords()) this.#heartbeats.sendNow();
  }

  /**
   * Since Kafka 4.0, a SyncGroup that arrives after the leader's does not restart the session. The
   * session then counts from the end of the join, whose response may have been delayed.
   */
  #renewLeaseAfterSync(sentMs: number): void {
    const { cluster, settings, owner } = this.#options;
    owner.lease?.renew(sentMs, { isStable: true, sessionFromMs: this.#joinSentMs });

    // After a long join, records must not wait for the next regular heartbeat.
    const nextRenewalMs = cluster.runtime.clock.monotonicMs() + 2 * settings.heartbeatIntervalMs;
    if (owner.lease?.blocksRecords(nextRenewalMs)) this.#heartbeats.sendNow();
  }

  #onTopicsKnown(): void {
    this.#state.subscribe(this.#topicWatch.names);
    this.#state.start();
    this.#loop.wake();
  }

  #metadataChanged(): void {
    this.#state.subscribe(this.#topicWatch.names);
    if (this.#leader.isOutdated) this.#state.rejoin("the partitions of the group's topics changed");
    this.#loop.wake();
  }

  /** Sends LeaveGroup. A static member skips it unless leaving permanently, as it may restart. */
  async #sendLeave(options: Omit<LeaveOptions, "timeoutMs">): Promise<void> {
    const { reason, isPermanent = false, staysInGroup = false } = options;
    const { settings } = this.#options;
    const { memberId } = this.#state;
    this.#leaveCount += 1;
    this.#cancelPendingJoin();
    this.#backoff.reset();
    this.#heartbeats.stop();
    this.#state.reset();

    const isStatic = settings.groupInstanceId !== null;
    if (memberId === "" || staysInGroup || (isStatic && !isPermanent)) return;
    await this.#leaveAs(memberId, reason.slice(0, REASON_LENGTH_MAX));
    this.mayRemainInGroup = this.#staleMemberId !== undefined;
  }

  #cancelPendingJoin(): void {
    if (this.#pendingJoin === undefined) return;

    this.#pendingJoin.abort();
    this.#pendingJoin = undefined;
    this.#coordinator.cancelRebalanceRequests();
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
