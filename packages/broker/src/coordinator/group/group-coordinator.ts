import type { ErrorName } from "@naru/protocol";
import type { Clock, Logger } from "@naru/runtime";
import { OFFSETS_TOPIC } from "../../metadata/internal-topics.ts";
import type { EndMarker } from "../runtime/coordinator-log.ts";
import type { Shard, ShardRequest } from "../runtime/shard.ts";
import { Shards } from "../runtime/shards.ts";
import { markMetadataStale } from "./consumer/group-epoch.ts";
import { GroupMachine } from "./group-machine.ts";
import type { GroupShardOptions, GroupShardState } from "./group-shard-state.ts";
import type { GroupRecord } from "./group-step.ts";
import type { GroupTimer } from "./group-timer.ts";
import { MemberConnections, memberIdsOf, type MemberConnection } from "./member-connections.ts";
import { deleteOffsetsOfTopics } from "./offsets/delete-offsets.ts";
import { removeDynamicMembers } from "./remove-dynamic-members.ts";
import { completeOperation } from "./share/complete-operation.ts";
import type { StateOperation } from "./share/operation-effect.ts";
import { sendOperation, type OperationServices } from "./share/send-operation.ts";
import { removeDeletedTopics } from "./share/state-operations.ts";

/** A request to the shard of one group. */
export type GroupRequest<Response> = ShardRequest<
  GroupShardState,
  GroupRecord,
  GroupTimer,
  Response,
  StateOperation
>;

/** The sender of a join or a heartbeat. */
export interface RequestingMember {
  readonly groupId: string;
  /** Empty if the coordinator has not assigned one yet. */
  readonly memberId: string;
  readonly isJoin: boolean;
  readonly connection: MemberConnection;
}

export interface GroupCoordinatorOptions extends GroupShardOptions, OperationServices {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Returns the partition count of `__consumer_offsets`, or undefined if it does not exist. */
  partitionCount(): number | undefined;
}

/** The group coordinator of this broker. */
export class GroupCoordinator {
  readonly shards: Shards<GroupShardState, GroupRecord, GroupTimer, StateOperation>;
  readonly #connections: MemberConnections;

  constructor(options: GroupCoordinatorOptions) {
    const { clock, logger } = options;
    this.shards = new Shards({
      topic: OFFSETS_TOPIC,
      clock,
      logger,
      partitionCount: () => options.partitionCount(),
      newMachine: () => new GroupMachine(options),
      performEffect: (operation, shard) => void perform(options, operation, shard),
    });

    // A restarted process can join before the connection of its predecessor has closed.
    this.#connections = new MemberConnections((groupId) =>
      clock.atEndOfTurn(() => this.#removeDisconnected(groupId)),
    );
  }

  /** Runs a member's request, and records its connection. A join removes disconnected members. */
  runMemberRequest<Response>(member: RequestingMember, request: GroupRequest<Response>): void {
    const { groupId, memberId, isJoin, connection } = member;
    if (isJoin) this.#removeDisconnected(groupId, memberId);

    this.shards.run<Response>(groupId, {
      ...request,
      run: (context, to) => {
        const before = new Set(memberIdsOf(context.state.groups.get(groupId)));
        request.run(context, to);

        for (const id of memberIdsOf(context.state.groups.get(groupId)))
          if (id === memberId || !before.has(id)) this.#connections.add(connection, groupId, id);
      },
    });
  }

  /** Removes the members without a connection, if a member joins or the group is rebalancing. */
  #removeDisconnected(groupId: string, joiningId?: string): void {
    const isDisconnected = (id: string): boolean =>
      id !== joiningId && !this.#connections.has(groupId, id);

    this.shards.run<void>(groupId, {
      run: (context, to) => {
        const group = context.state.groups.get(groupId);
        if (group !== undefined && (joiningId !== undefined || group.state !== "Stable"))
          removeDynamicMembers(context, group, memberIdsOf(group).filter(isDisconnected));
        context.step.reply(to, undefined);
      },
      errorResponse: () => {},
      done: () => {},
    });
  }

  /** Writes a transaction marker to one partition. Calls `done` once the marker is durable. */
  endTransaction(partition: number, marker: EndMarker, done: (error: ErrorName) => void): void {
    const shard = this.shards.at(partition);
    if (shard === undefined) done("NOT_COORDINATOR");
    else shard.endTransaction(marker, done);
  }

  /** Notifies groups that topics were created, deleted or expanded, so that they can reassign. */
  onTopicsChanged(topics: ReadonlySet<string>): void {
    if (topics.size === 0) return;
    for (const state of this.shards.states()) markMetadataStale(state, topics);
  }

  /** Deletes the committed offsets and the share group state of deleted topics. */
  onTopicsDeleted(topics: ReadonlySet<string>): void {
    this.shards.changeAll((context) => {
      deleteOffsetsOfTopics(context, topics);
      for (const group of context.state.groups.values()) {
        if (group.type === "share") removeDeletedTopics(context, group);
      }
    });
  }
}

/** Sends an operation to the share coordinator, and returns the results to the shard. */
async function perform(
  options: GroupCoordinatorOptions,
  operation: StateOperation,
  shard: Shard<GroupShardState, GroupRecord, GroupTimer, StateOperation>,
): Promise<void> {
  const results = await sendOperation(options, operation);
  shard.run<void>({
    run: (context, to) => {
      completeOperation(context, operation, results);
      context.step.reply(to, undefined);
    },
    errorResponse: () => {},
    done: () => {},
  });
}
