import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseDraft,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import type {
  OffsetCommitRequest,
  OffsetCommitResponseDraft,
} from "@naru/protocol/messages/offset-commit";
import { GroupRig, untagged } from "../group.fixture.ts";
import { commitOffsets, failedCommit } from "../offsets/commit-offsets.ts";
import { consumerGroupHeartbeat, failedHeartbeat } from "../requests/consumer-group-heartbeat.ts";
import { checkHeartbeat } from "./check-heartbeat.ts";

export const GROUP = "g";

/** Partitions by topic id, in the format of a heartbeat. */
export type Reported = readonly {
  readonly topicId: string;
  readonly partitions: readonly number[];
}[];

/** The settings that a member sends in its first heartbeat. Null fields are omitted. */
export interface MemberSettings {
  readonly topics?: readonly string[] | null;
  readonly pattern?: string | null;
  readonly assignor?: string | null;
  readonly instanceId?: string | null;
  readonly rebalanceMs?: number;
}

type Response = ConsumerGroupHeartbeatResponseDraft;

/**
 * A test client for the consumer protocol. Like a real client, it adopts the epoch and assignment
 * from its last response and reports them in its next heartbeat.
 */
export class ConsumerClient {
  readonly memberId: string;
  readonly settings: MemberSettings;
  epoch = 0;
  owned: Reported = [];
  readonly #rig: GroupRig;

  constructor(rig: GroupRig, memberId: string, settings: MemberSettings) {
    this.#rig = rig;
    this.memberId = memberId;
    this.settings = settings;
  }

  join(done: (response: Response) => void): void {
    this.epoch = 0;
    this.owned = [];
    const { rebalanceMs = 30_000 } = this.settings;
    this.send(
      { ...requestFields(this.settings), rebalanceTimeoutMs: rebalanceMs, topicPartitions: [] },
      done,
    );
  }

  /** Sends a heartbeat with changed settings. */
  change(settings: MemberSettings, done: (response: Response) => void): void {
    this.send({ ...requestFields(settings), topicPartitions: copied(this.owned) }, done);
  }

  beat(done: (response: Response) => void, how: { says?: "owned" | "nothing" } = {}): void {
    this.send({ topicPartitions: how.says === "nothing" ? null : copied(this.owned) }, done);
  }

  /** Sends a full heartbeat, as clients do after a request with an unknown outcome. */
  full(done: (response: Response) => void): void {
    const { rebalanceMs = 30_000 } = this.settings;
    const topicPartitions = copied(this.owned);
    this.send(
      { ...requestFields(this.settings), rebalanceTimeoutMs: rebalanceMs, topicPartitions },
      done,
    );
  }

  /** Sends a heartbeat whose response is lost, so the client's state does not change. */
  beatWithLostResponse(
    done: (response: Response) => void,
    how: { says?: "owned" | "nothing" } = {},
  ): void {
    const { epoch, owned } = this;
    this.beat((response) => {
      Object.assign(this, { epoch, owned });
      done(response);
    }, how);
  }

  leave(epoch: -1 | -2, done: (response: Response) => void): void {
    this.send({ memberEpoch: epoch }, done);
  }

  send(what: Partial<ConsumerGroupHeartbeatRequest>, done: (response: Response) => void): void {
    const request: ConsumerGroupHeartbeatRequest = {
      groupId: GROUP,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      instanceId: this.settings.instanceId ?? null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: null,
      ...what,
    };
    const who = { clientId: this.memberId, clientHost: "/127.0.0.1" };
    const { consumerAssignors: assignors } = this.#rig.config;
    const wrong = checkHeartbeat(request, { apiVersion: 1, assignors });
    if (wrong !== undefined) return done(failedHeartbeat(wrong));
    this.#rig.submit<Response>(
      (context, to) => consumerGroupHeartbeat(context, { request, ...who }, to),
      {
        errorResponse: (error) => failedHeartbeat({ error, message: "" }),
        done: (response) => {
          this.#onResponse(response);
          done(response);
        },
      },
    );
  }

  /** Commits an offset for one partition. */
  commit(
    at: { topicId: string; topic: string; partition: number; offset: number; epoch?: number },
    done: (response: OffsetCommitResponseDraft) => void,
  ): void {
    const partition = {
      partitionIndex: at.partition,
      committedOffset: at.offset,
      committedLeaderEpoch: -1,
      committedMetadata: null,
      ...untagged,
    };
    const { topicId, topic: name } = at;
    const request: OffsetCommitRequest = {
      groupId: GROUP,
      generationIdOrMemberEpoch: at.epoch ?? this.epoch,
      memberId: this.memberId,
      groupInstanceId: null,
      retentionTimeMs: -1,
      topics: [{ name, topicId, partitions: [partition], ...untagged }],
      ...untagged,
    };
    const call = { request, apiVersion: 9 };
    this.#rig.submit<OffsetCommitResponseDraft>(
      (context, to) => commitOffsets(context, { ...call, to }),
      { errorResponse: (error) => failedCommit(request, error), done },
    );
  }

  #onResponse({ errorCode, memberEpoch, assignment }: Response): void {
    if (errorCode !== 0) return;
    this.epoch = memberEpoch;
    if (assignment !== null && assignment !== undefined) this.owned = assignment.topicPartitions;
  }
}

function requestFields(settings: MemberSettings): Partial<ConsumerGroupHeartbeatRequest> {
  return {
    subscribedTopicNames: settings.topics === undefined ? null : (settings.topics?.slice() ?? null),
    subscribedTopicRegex: settings.pattern ?? null,
    serverAssignor: settings.assignor ?? null,
  };
}

function copied(reported: Reported): { topicId: string; partitions: number[] }[] {
  return reported.map(({ topicId, partitions }) => ({ topicId, partitions: [...partitions] }));
}
