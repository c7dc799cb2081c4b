import { errorByCode, ProtocolError, randomUuid, type ErrorName } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { toError, type Timer } from "@naru/runtime";
import type { Cluster } from "../../../cluster/cluster.ts";
import { isRetriable } from "../../../retry.ts";
import { ErrorReporter } from "../../../error-reporter.ts";
import { loggerOf, type ConsumerSettings } from "../../consumer-settings.ts";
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
import { LISTENER_ID_PREFIX } from "../listener-marks.ts";
import { MemberLoop } from "../member-loop.ts";
import { watchSlowJoin } from "../slow-join.ts";
import { TopicWatch } from "../topic-watch.ts";
import {
  ConsumerStateMachine,
  LEAVE_EPOCH,
  STATIC_LEAVE_EPOCH,
  type ConsumerProtocolStep,
} from "./consumer-state-machine.ts";
import { SessionTimeout } from "./session-timeout.ts";

export interface ConsumerProtocolMemberOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings & { readonly groupId: string };
  readonly owner: PartitionOwner;
}

/** A group member that uses the consumer protocol (KIP-848), where the coordinator assigns. */
export class ConsumerProtocolMember implements GroupMember {
  mayRemainInGroup = false;
  readonly #options: ConsumerProtocolMemberOptions;
  readonly #memberId: string;
  readonly #state: ConsumerStateMachine;
  readonly #coordinator: GroupCoordinator;
  readonly #commits: CommitCalls;
  readonly #heartbeats: HeartbeatTimer;
  readonly #topicWatch: TopicWatch;
  readonly #loop: MemberLoop<ConsumerProtocolStep>;
  readonly #errorReporter: ErrorReporter;
  readonly #sessionTimeout: SessionTimeout | undefined;
  /** Whether the instance id may belong to the interrupted member that this one continues. */
  #mayHoldInstanceId: boolean;
  /** Aborts when the member leaves, because a later heartbeat could add it to the group again. */
  #heartbeatAbort = new AbortController();
  #pattern: string | null = null;
  #slowJoinTimer: Timer | undefined;

  constructor(options: ConsumerProtocolMemberOptions) {
    const { cluster, settings, owner } = options;
    const { clock } = cluster.runtime;
    this.#options = options;
    this.#errorReporter = new ErrorReporter(
      cluster.logger,
      `consumer: group ${settings.groupId}`,
      clock,
    );
    const prefix = settings.listenerLogger === undefined ? "" : LISTENER_ID_PREFIX;
    this.#memberId =
      settings.previousMemberId ?? prefix + randomUuid(cluster.runtime.random).slice(prefix.length);
    this.#mayHoldInstanceId = settings.previousMemberId !== undefined;

    this.#state = new ConsumerStateMachine({
      groupId: settings.groupId,
      memberId: this.#memberId,
      instanceId: settings.groupInstanceId,
      rackId: settings.clientRack === "" ? null : settings.clientRack,
      rebalanceTimeoutMs: settings.maxPollIntervalMs,
      serverAssignor: settings.groupRemoteAssignor,
      nameOf: (topicId) => cluster.metadata.nameOf(topicId),
    });
    this.#coordinator = new GroupCoordinator(cluster, settings.groupId);
    this.#commits = new CommitCalls({ cluster, settings, coordinator: this.#coordinator });
    this.#sessionTimeout =
      owner.lease &&
      new SessionTimeout({ settings, coordinator: this.#coordinator, lease: owner.lease });

    this.#heartbeats = new HeartbeatTimer({
      clock,
      logger: loggerOf({ cluster, settings }),
      sendHeartbeat: () => this.#sendHeartbeat(),
    });
    this.#topicWatch = new TopicWatch({
      cluster,
      settings,
      onUpdate: () => this.#onChanged(),
      onError: (error) => owner.membershipFailed(error),
    });

    this.#loop = new MemberLoop({
      clock: cluster.testHooks.closeClock,
      next: () => this.#state.next(),
      runStep: (step) => this.#runStep(step),
      onFatalError: (error) => this.#state.onFatalError(error),
    });
  }

  get metadata(): GroupMetadata {
    const { groupId, groupInstanceId } = this.#options.settings;
    const { memberEpoch } = this.#state;
    const membership =
      memberEpoch > 0
        ? { memberId: this.#memberId, generationId: memberEpoch }
        : { memberId: "", generationId: -1 };
    return { groupId, ...membership, groupInstanceId };
  }

  start(): void {
    this.#loop.start(() => {
      const topicLookup = this.#topicWatch.start();
      const begin = (): void => {
        this.#state.start();
        this.#heartbeats.start(FIRST_INTERVAL_MS);
        this.#onChanged();
      };
      if (this.#topicWatch.isByName) begin();
      else void topicLookup.then(begin);
    });
  }

  subscribe(subscription: Subscription): boolean {
    this.#pattern = subscription.kind === "pattern" ? subscription.pattern : null;
    void this.#topicWatch.subscribe(subscription);
    return this.#onChanged();
  }

  commit(
    offsets: readonly OffsetToCommit[],
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<void> {
    return this.#commits.commit(offsets, {
      ...options,
      member: () => this.metadata,
      isTransient: (error) => {
        // A heartbeat returns the new epoch, or shows that the membership has ended.
        if (MEMBERSHIP_ERRORS.has(error)) this.#heartbeats.sendNow();
        return error === "STALE_MEMBER_EPOCH";
      },
      owns: () => this.#state.owns(offsets),
    });
  }

  async leave({ timeoutMs, ...options }: LeaveOptions): Promise<void> {
    if (!this.#loop.isRunning) return;
    this.mayRemainInGroup = true;
    this.#state.leave();
    await this.#loop.end(() => this.#sendLeave(options), timeoutMs);
    this.#topicWatch.stop();
    this.#coordinator.close();
  }

  /** Does nothing: with this protocol, only the coordinator starts a rebalance. */
  enforceRebalance(): void {}

  async #runStep(step: ConsumerProtocolStep): Promise<void> {
    const { owner } = this.#options;
    if (step.kind === "fail") {
      void this.#sendLeave({});
      owner.membershipFailed(step.error);
      return;
    }
    if (!("partitions" in step)) return;
    const { kind, partitions } = step;
    if (kind === "assign" && partitions.length > 0) this.#slowJoinTimer?.cancel();
    const topicPartitions = partitions.map(({ topic, partition }) => ({ topic, partition }));
    if (kind === "revoke") await owner.partitionsRevoked(topicPartitions);
    else if (kind === "lose") await owner.partitionsLost(topicPartitions);
    else await owner.partitionsAssigned(topicPartitions);
    this.#state.onStepDone(step);
    this.#topicWatch.setExtraTopics(this.#state.owned.map(({ topic }) => topic));
    this.#onChanged();
  }

  /**
   * Sends pending changes to the coordinator immediately. Returns whether the subscription changed.
   */
  #onChanged(): boolean {
    const names = this.#topicWatch.names.toSorted(compareText);
    const hasChanged = this.#state.subscribe({ names, pattern: this.#pattern });
    if (this.#state.hasPendingChanges) this.#heartbeats.sendNow();
    this.#loop.wake();
    return hasChanged;
  }

  async #sendHeartbeat(): Promise<void> {
    if (!this.#state.needsHeartbeats) return;

    const { request, snapshot } = this.#state.heartbeat();
    const isStable = !this.#state.isRevoking;
    const { cluster, owner } = this.#options;
    const { signal } = this.#heartbeatAbort;
    const sentMs = cluster.runtime.clock.monotonicMs();
    try {
      const response = await this.#coordinator.requestUnlessLeaving(
        consumerGroupHeartbeatCall,
        request,
        { timeoutMs: HEARTBEAT_TIMEOUT_MS, signal },
      );
      // The member left while the request was in flight.
      if (!this.#state.needsHeartbeats) return;

      const error = errorByCode(response.errorCode);
      owner.heartbeatAnswered?.(error);
      if (error === "NONE") {
        this.#renewLease(sentMs, response.heartbeatIntervalMs, { isStable });
        this.#errorReporter.recovered();
        if (request.memberEpoch === 0) this.#watchSlowJoin();
        this.#state.onResponse(response, snapshot, cluster.runtime.clock.monotonicMs());

        const { isAwaitingAssignment } = this.#state;
        const intervalMs = response.heartbeatIntervalMs;
        this.#heartbeats.start(
          isAwaitingAssignment ? Math.min(FIRST_INTERVAL_MS, intervalMs) : intervalMs,
        );
        if (this.#state.hasUnresolvedTopics) void this.#resolveTopicNames();
        else this.#errorReporter.recovered("topic names");
      } else await this.#onRejected(error, request.memberEpoch);
    } catch (error) {
      if (signal.aborted) return;
      this.#onHeartbeatFailed(toError(error));
    }

    this.#onChanged();
  }

  #onHeartbeatFailed(error: Error): void {
    if (isRetriable(error) || !this.#state.needsHeartbeats) this.#state.onNoResponse();
    else this.#state.onFatalError(error);
    this.#options.owner.heartbeatFailed?.(error);
  }

  #renewLease(sentMs: number, heartbeatIntervalMs: number, renewal: { isStable: boolean }): void {
    const { lease } = this.#options.owner;
    this.#sessionTimeout?.update(heartbeatIntervalMs, { isJoin: this.#state.memberEpoch === 0 });

    lease?.renew(sentMs, renewal);
    // The request took too long to prove that the membership is current.
    if (renewal.isStable && lease?.blocksRecords()) this.#heartbeats.sendNow();
  }

  #watchSlowJoin(): void {
    const { cluster, settings } = this.#options;
    const hasTopics = (): boolean =>
      this.#topicWatch.names.some((name) => cluster.metadata.topic(name));

    this.#slowJoinTimer?.cancel();
    this.#slowJoinTimer = watchSlowJoin(
      cluster,
      { groupId: settings.groupId, protocol: "consumer" },
      hasTopics,
    );
  }

  async #onRejected(error: ErrorName, memberEpoch: number): Promise<void> {
    const { cluster, settings } = this.#options;
    const { clock } = cluster.runtime;
    if (error !== "UNRELEASED_INSTANCE_ID") {
      this.#state.onHeartbeatError(error, memberEpoch);
      if (!this.#state.hasFailed) this.#errorReporter.failed(new ProtocolError(error));
      await clock.after(settings.retryBackoffMs);
      return;
    }

    this.#state.onNoResponse();
    if (this.#mayHoldInstanceId) {
      await this.#requestLeave(STATIC_LEAVE_EPOCH);
      this.#mayHoldInstanceId = false;
      return;
    }

    // The error clears when the previous instance leaves or its session expires.
    this.#errorReporter.failed(
      `another member still has groupInstanceId ${settings.groupInstanceId} (${error}).`,
    );
    await clock.after(FIRST_INTERVAL_MS);
  }

  /** Fetches the names of the assigned topic ids. The next heartbeat retries on failure. */
  async #resolveTopicNames(): Promise<void> {
    const names = this.#pattern === null ? this.#topicWatch.names : null;
    await this.#options.cluster.refresh(names).catch(() => undefined);
    if (this.#state.hasUnresolvedTopics) {
      const text = "an assigned topic is missing from the metadata (UNKNOWN_TOPIC_ID).";
      this.#errorReporter.failed(new ProtocolError("UNKNOWN_TOPIC_ID", text), "topic names");
    }
    this.#loop.wake();
  }

  async #sendLeave({ isPermanent, staysInGroup }: Partial<LeaveOptions>): Promise<void> {
    const { memberEpoch: epoch, needsHeartbeats } = this.#state;
    // The coordinator may have added the member already, with the response still in flight.
    const isMember = epoch > 0 || (needsHeartbeats && this.#heartbeats.isInFlight);

    this.#heartbeats.stop();
    this.#heartbeatAbort.abort();
    this.#heartbeatAbort = new AbortController();
    this.#slowJoinTimer?.cancel();
    this.#state.reset();
    if (!isMember || staysInGroup) return;

    const keepsAssignment = this.#options.settings.groupInstanceId !== null && !isPermanent;
    try {
      await this.#requestLeave(keepsAssignment ? STATIC_LEAVE_EPOCH : LEAVE_EPOCH);
      this.mayRemainInGroup = false;
    } catch {
      // The coordinator removes the member when its session expires.
    }
  }

  async #requestLeave(memberEpoch: number): Promise<void> {
    const { groupId, groupInstanceId: instanceId } = this.#options.settings;
    const request = { groupId, memberId: this.#memberId, instanceId, memberEpoch };
    await this.#coordinator.requestLeave(consumerGroupHeartbeatCall, request);
  }
}

const MEMBERSHIP_ERRORS: ReadonlySet<ErrorName> = new Set([
  "FENCED_MEMBER_EPOCH",
  "STALE_MEMBER_EPOCH",
  "UNKNOWN_MEMBER_ID",
]);
/** The heartbeat interval until the coordinator has returned one. */
const FIRST_INTERVAL_MS = 1_000;
/** How long one heartbeat is retried. The next heartbeat repeats its contents. */
const HEARTBEAT_TIMEOUT_MS = 5_000;
