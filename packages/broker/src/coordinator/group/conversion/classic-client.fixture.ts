import { Reader } from "@naru/protocol";
import { decodeConsumerProtocolAssignment } from "@naru/protocol/messages/consumer-protocol-assignment";
import type { JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import { failedJoin } from "../classic/rebalance.ts";
import { failedSync } from "../classic/sync-classic-group.ts";
import { errorOf, untagged, type GroupRig } from "../group.fixture.ts";
import { heartbeat } from "../requests/heartbeat.ts";
import { joinGroup } from "../requests/join-group.ts";
import { leaveGroup } from "../requests/leave-group.ts";
import { syncGroup } from "../requests/sync-group.ts";
import { assignmentBytes, subscriptionBytes } from "./conversion.fixture.ts";

const TOPIC = "orders";

/**
 * A well-behaved test client for the classic protocol, with eager rebalancing. It revokes all
 * partitions before it rejoins. As leader, it assigns partitions round-robin.
 */
export class ClassicClient {
  /** The partitions that the client believes it owns. */
  owned: readonly number[] = [];
  readonly #rig: GroupRig;
  readonly #groupId: string;
  #memberId = "";
  #generationId = -1;
  #isWaiting = false;

  constructor(rig: GroupRig, groupId: string) {
    this.#rig = rig;
    this.#groupId = groupId;
  }

  /** Sends a heartbeat, and joins or rejoins the group if needed. */
  beat(): void {
    if (this.#isWaiting) return;
    if (this.#generationId < 0) return this.#join();
    const request = { ...this.#who(), ...untagged };
    this.#rig.submit<{ errorCode: number }>((context, to) => heartbeat(context, { request, to }), {
      errorResponse: () => ({ errorCode: 0 }),
      done: (response) => this.#onResponse(errorOf(response)),
    });
  }

  leave(): void {
    const leavers = [{ memberId: this.#memberId, groupInstanceId: null }];
    const call = { groupId: this.#groupId, leavers };
    this.#rig.submit<{ errorCode: number }>((context, to) => leaveGroup(context, { ...call, to }), {
      errorResponse: () => ({ errorCode: 0 }),
      done: () => {},
    });
    this.#forget();
  }

  #onResponse(error: string): void {
    if (error === "REBALANCE_IN_PROGRESS") return this.#join();
    if (error === "UNKNOWN_MEMBER_ID" || error === "FENCED_INSTANCE_ID") this.#forget();
    if (error === "ILLEGAL_GENERATION") this.#generationId = -1;
  }

  #join(): void {
    this.owned = [];
    this.#isWaiting = true;
    const metadata = subscriptionBytes(TOPIC, "");
    const request = {
      groupId: this.#groupId,
      memberId: this.#memberId,
      groupInstanceId: null,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 20_000,
      protocolType: "consumer",
      protocols: [{ name: "range", metadata, ...untagged }],
      reason: null,
      ...untagged,
    };
    const call = { request, apiVersion: 9, clientId: "classic", clientHost: "/127.0.0.1" };
    this.#rig.submit<JoinGroupResponseDraft>((context, to) => joinGroup(context, { ...call, to }), {
      errorResponse: () => failedJoin("", "NOT_COORDINATOR"),
      done: (response) => this.#joined(response),
    });
  }

  #joined(response: JoinGroupResponseDraft): void {
    this.#isWaiting = false;
    const error = errorOf(response);
    if (error === "MEMBER_ID_REQUIRED") {
      this.#memberId = response.memberId;
      return this.#join();
    }
    if (error !== "NONE") return this.#onResponse(error);
    this.#memberId = response.memberId;
    this.#generationId = response.generationId ?? -1;
    this.#sync(response);
  }

  #sync({ members, protocolName }: JoinGroupResponseDraft): void {
    this.#isWaiting = true;
    const count = this.#rig.topics.byName(TOPIC)?.partitionCount ?? 0;
    const assignments = members.map(({ memberId }, memberIndex) => {
      const all = Array.from({ length: count }, (_, index) => index);
      const mine = all.filter((index) => index % members.length === memberIndex);
      return { memberId, assignment: assignmentBytes(`${TOPIC}:${mine.join()}`), ...untagged };
    });
    const who = { ...this.#who(), protocolType: "consumer", protocolName: protocolName ?? null };
    const request = { ...who, assignments, ...untagged };
    this.#rig.submit<ReturnType<typeof failedSync>>(
      (context, to) => syncGroup(context, { request, to }),
      {
        errorResponse: failedSync,
        done: (response) => {
          this.#isWaiting = false;
          if (response.errorCode !== 0) return this.#onResponse(errorOf(response));
          this.owned = ownedIn(response.assignment);
        },
      },
    );
  }

  #forget(): void {
    this.owned = [];
    this.#memberId = "";
    this.#generationId = -1;
  }

  #who() {
    return {
      groupId: this.#groupId,
      memberId: this.#memberId,
      generationId: this.#generationId,
      groupInstanceId: null,
    };
  }
}

function ownedIn(assignment: Uint8Array): number[] {
  if (assignment.length === 0) return [];
  const reader = new Reader(assignment);
  const decoded = decodeConsumerProtocolAssignment(reader, reader.int16("version"));
  return decoded.assignedPartitions.flatMap(({ partitions }) => partitions);
}
