import { errorByCode, isProtocolError, type ErrorName } from "@naru/protocol";
import {
  shareGroupHeartbeatCall,
  type ShareGroupHeartbeatRequestDraft,
  type ShareGroupHeartbeatResponse,
} from "@naru/protocol/messages/share-group-heartbeat";
import { exponentialBackoffMs, toError } from "@naru/runtime";
import { loggerOf } from "../consumer/consumer-settings.ts";
import { GroupCoordinator } from "../consumer/group/group-coordinator.ts";
import type { Subscription } from "../consumer/group/group-member.ts";
import { HeartbeatTimer } from "../consumer/group/heartbeat-timer.ts";
import { TopicWatch } from "../consumer/group/topic-watch.ts";
import { isRetriable } from "../retry.ts";
import type { SharePartition } from "./partition-locks.ts";
import { groupError, unsupportedError } from "./share-errors.ts";
import type { SessionMember } from "./share-session.ts";

const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
/** How long one heartbeat is retried. */
const HEARTBEAT_TIMEOUT_MS = 5_000;
/** A coordinator assigns a new topic only at a later heartbeat, so these are sent early. */
const EARLY_HEARTBEATS = { initialMs: 10, multiplier: 1.5 };
/** Errors that mean that a member was removed from the group and must rejoin. */
const FENCED: ReadonlySet<ErrorName> = new Set([
  "FENCED_MEMBER_EPOCH",
  "UNKNOWN_MEMBER_ID",
  "GROUP_ID_NOT_FOUND",
]);

interface ShareMemberOptions extends SessionMember {
  readonly subscription: Subscription;
  /** Called when the assignment or the leaders of its partitions may have changed. */
  readonly onChange: (assignment: readonly SharePartition[]) => void;
  readonly onError: (error: Error) => void;
}

/** Membership in a share group. An assignment takes effect at once, without revocation. */
export class ShareMember {
  readonly #options: ShareMemberOptions;
  readonly #coordinator: GroupCoordinator;
  readonly #heartbeats: HeartbeatTimer;
  readonly #topicWatch: TopicWatch;
  readonly #stopController = new AbortController();
  #assignment: ShareGroupHeartbeatResponse["assignment"] = null;
  #epoch = JOIN_EPOCH;
  #isStarted = false;
  #earlyCount = 0;
  #knownTopicCount = 0;

  constructor(options: ShareMemberOptions) {
    const { cluster, settings, onError } = options;
    this.#options = options;
    this.#coordinator = new GroupCoordinator(cluster, settings.groupId);
    this.#heartbeats = new HeartbeatTimer({
      clock: cluster.runtime.clock,
      logger: loggerOf(options),
      sendHeartbeat: () => this.#sendHeartbeat(),
    });
    this.#topicWatch = new TopicWatch({
      cluster,
      settings: { ...settings, excludeInternalTopics: true },
      onUpdate: () => this.#metadataChanged(),
      onError,
    });
    void this.#topicWatch.subscribe(options.subscription);
  }

  /** Joins the group, or rejoins it after a fatal error. Does nothing otherwise. */
  start(): void {
    if (this.#isStarted || this.#stopController.signal.aborted) return;
    this.#isStarted = true;
    void this.#topicWatch.start();
    this.#heartbeats.start(this.#options.settings.retryBackoffMs);
    this.#heartbeats.sendNow();
  }

  /** Stops heartbeats and assignment changes permanently. */
  stop(): void {
    this.#stopController.abort();
    this.#heartbeats.stop();
    this.#topicWatch.stop();
  }

  /** Leaves the group, after `stop`. */
  async leave(): Promise<void> {
    const mayBeMember = this.#epoch !== JOIN_EPOCH || this.#heartbeats.isInFlight;
    this.#epoch = LEAVE_EPOCH;
    if (!mayBeMember) return;

    // On failure, the coordinator removes the member after the session timeout.
    await this.#coordinator
      .requestLeave(shareGroupHeartbeatCall, this.#heartbeat())
      .catch(() => {});
  }

  /** Closes the connection immediately, after `leave` has finished or timed out. */
  destroy(): void {
    this.#coordinator.close();
  }

  #heartbeat(): ShareGroupHeartbeatRequestDraft {
    const { settings, memberId } = this.#options;
    return {
      groupId: settings.groupId,
      memberId,
      memberEpoch: this.#epoch,
      rackId: settings.clientRack === "" ? null : settings.clientRack,
      // A full heartbeat returns the assignment, which repairs the loss of an earlier response.
      subscribedTopicNames: this.#topicWatch.names,
    };
  }

  async #sendHeartbeat(): Promise<void> {
    const { signal } = this.#stopController;
    try {
      const response = await this.#coordinator.requestUnlessLeaving(
        shareGroupHeartbeatCall,
        this.#heartbeat(),
        { timeoutMs: HEARTBEAT_TIMEOUT_MS, signal },
      );
      if (!signal.aborted) this.#handle(response);
    } catch (error) {
      if (signal.aborted) return;
      if (isRetriable(error)) this.#heartbeats.start(this.#options.settings.retryBackoffMs);
      else this.#onFailed(toError(error));
    }
  }

  #handle(response: ShareGroupHeartbeatResponse): void {
    const { settings } = this.#options;
    const error = errorByCode(response.errorCode);
    if (FENCED.has(error) && this.#epoch !== JOIN_EPOCH) {
      // Locks belong to the share sessions, so they stay valid.
      this.#epoch = JOIN_EPOCH;
      this.#earlyCount = 0;
      this.#heartbeats.sendNow();
      return;
    }
    if (error !== "NONE") throw groupError(settings.groupId, error, response.errorMessage);

    this.#epoch = response.memberEpoch;
    this.#assignment = response.assignment ?? this.#assignment ?? { topicPartitions: [] };

    const maxMs = response.heartbeatIntervalMs;
    const hasAllTopics = this.#assignment.topicPartitions.length >= this.#topicWatch.names.length;
    const earlyMs = exponentialBackoffMs(this.#earlyCount, { ...EARLY_HEARTBEATS, maxMs });
    this.#earlyCount = hasAllTopics ? 0 : this.#earlyCount + 1;
    this.#heartbeats.start(hasAllTopics ? maxMs : earlyMs);

    this.#publishAssignment();
  }

  #onFailed(error: Error): void {
    const { settings, onError } = this.#options;
    this.#heartbeats.stop();
    this.#isStarted = false;
    this.#assignment &&= { topicPartitions: [] };
    this.#publishAssignment();
    const isUnsupported = isProtocolError(error) && error.code === "UNSUPPORTED_VERSION";
    onError(isUnsupported ? unsupportedError(settings.groupId, error) : error);
  }

  #metadataChanged(): void {
    const count = this.#topicWatch.topics.length;
    if (count > this.#knownTopicCount) {
      this.#earlyCount = 0;
      this.#heartbeats.sendNow();
    }
    this.#knownTopicCount = count;
    this.#publishAssignment();
  }

  #publishAssignment(): void {
    if (this.#assignment === null) return;
    const { metadata, updates } = this.#options.cluster;
    const all = this.#assignment.topicPartitions.flatMap(({ topicId, partitions }) => {
      const topic = metadata.nameOf(topicId) ?? "";
      return partitions.map((partition) => ({ topic, topicId, partition }));
    });
    if (all.some(({ topic, partition }) => metadata.leaderOf(topic, partition) === undefined)) {
      void updates.update();
    }
    this.#options.onChange(all.filter(({ topic }) => topic !== ""));
  }
}
