import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import type { OffsetCommitResponseDraft } from "@naru/protocol/messages/offset-commit";
import * as fc from "fast-check";
import { errorOf, GroupRig, untagged } from "./group.fixture.ts";
import { commitOffsets, failedCommit } from "./offsets/commit-offsets.ts";
import { heartbeat } from "./requests/heartbeat.ts";
import { leaveGroup } from "./requests/leave-group.ts";

const GROUP = "g";
const PARTITIONS = 4;
const clients = ["a", "b", "c"] as const;
type Client = (typeof clients)[number];

/** One client's view of its membership. */
interface ClientView {
  memberId: string;
  generationId: number;
  /** The members to assign partitions to, if this client is the leader. */
  others: readonly string[];
  owned: readonly number[];
}

type ClientAction = "join" | "join-unheard" | "sync" | "heartbeat" | "leave" | "commit" | "forget";

type Action =
  | {
      readonly kind: ClientAction;
      readonly client: Client;
    }
  | { readonly kind: "advance"; readonly ms: number }
  | { readonly kind: "restart" };

const actions: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      kind: fc.constantFrom<ClientAction>(
        "join",
        "join",
        "join",
        "join-unheard",
        "join-unheard",
        "sync",
        "sync",
        "heartbeat",
        "leave",
        "commit",
        "forget",
      ),
      client: fc.constantFrom(...clients),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant("advance" as const),
      ms: fc.constantFrom(1, 3_000, 3_000, 9_000, 31_000),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: "restart" as const }) },
);

/**
 * Drives well-behaved clients with arbitrary timing, and checks the invariants after each action.
 */
class World {
  /** Expiry is disabled, because an expired group would restart its generation count. */
  readonly rig = new GroupRig({ offsetsRetentionCheckIntervalMs: 1_000_000_000 });
  readonly #views = new Map<Client, ClientView>();
  /** The owner of each partition, by generation. */
  readonly #assignments = new Map<number, Map<number, string>>();
  #newestGeneration = 0;
  /** The offset of the latest commit attempt. Each attempt uses a new one. */
  #committed = 0;

  constructor() {
    for (const client of clients) this.#views.set(client, initialView());
  }

  async act(action: Action): Promise<void> {
    switch (action.kind) {
      case "advance":
        await this.rig.clock.advance(action.ms);
        break;
      case "restart":
        this.rig.restart();
        break;
      case "forget":
        this.#views.set(action.client, initialView());
        break;
      default:
        this.#request(action.kind, action.client);
    }
    this.#check();
  }

  #request(kind: Exclude<ClientAction, "forget">, client: Client): void {
    switch (kind) {
      case "join":
        return this.#join(client);
      case "join-unheard":
        return this.#join(client, "unheard");
      case "sync":
        return this.#sync(client);
      case "heartbeat":
        return this.#heartbeat(client);
      case "leave":
        return this.#leave(client);
      case "commit":
        return this.#commit(client);
    }
  }

  #join(client: Client, how: "heard" | "unheard" = "heard"): void {
    const { memberId } = this.#views.get(client)!;
    this.rig.join(client, { groupId: GROUP, memberId }, (response) => {
      const view = this.#views.get(client)!;
      // A restarted client ignores responses to requests from its previous incarnation.
      if (view.memberId !== memberId || how === "unheard") return;
      const error = errorOf(response);
      if (error === "MEMBER_ID_REQUIRED") view.memberId = response.memberId;
      else if (error === "UNKNOWN_MEMBER_ID") Object.assign(view, initialView());
      if (error !== "NONE") return;
      const generationId = response.generationId ?? -1;
      // A generation that was never persisted can be repeated after a coordinator restart.
      const floor = Math.min(view.generationId, this.#newestGeneration);
      assert.ok(generationId >= floor, "a member never goes back a generation");
      const others = response.members.map((member) => member.memberId);
      Object.assign(view, { generationId, others, owned: [] });
    });
  }

  #sync(client: Client): void {
    const { memberId, generationId, others } = this.#views.get(client)!;
    if (generationId < 0) return;
    const shares = new Map(others.map((other) => [other, [] as number[]]));
    for (let index = 0; index < PARTITIONS && others.length > 0; index += 1) {
      shares.get(others[index % others.length]!)!.push(index);
    }
    const assignments = new Map([...shares].map(([other, share]) => [other, share.join()]));
    this.rig.sync({ groupId: GROUP, memberId, generationId }, assignments, (response) => {
      const view = this.#views.get(client)!;
      if (view.memberId !== memberId || errorOf(response) !== "NONE") return;
      const group = this.rig.classicGroup(GROUP);
      assert.equal(
        generationId,
        group?.generationId,
        "an assignment is for the current generation",
      );
      const text = Buffer.from(response.assignment).toString();
      const owned = text === "" ? [] : text.split(",").map(Number);
      for (const partition of owned) this.#give(generationId, partition, memberId);
      if (view.generationId === generationId) view.owned = owned;
    });
  }

  /** Records an assignment, and asserts that no partition has two owners in one generation. */
  #give(generationId: number, partition: number, memberId: string): void {
    const owners = this.#assignments.get(generationId) ?? new Map<number, string>();
    this.#assignments.set(generationId, owners);
    assert.equal(owners.get(partition) ?? memberId, memberId, `${partition} has two owners`);
    owners.set(partition, memberId);
  }

  #heartbeat(client: Client): void {
    const { memberId, generationId } = this.#views.get(client)!;
    const request = { groupId: GROUP, memberId, generationId, groupInstanceId: null, ...untagged };
    this.rig.submit<{ errorCode: number }>((context, to) => heartbeat(context, { request, to }), {
      errorResponse: () => ({ errorCode: 14 }),
      done: (response) => {
        const view = this.#views.get(client)!;
        const isGone = errorOf(response) === "UNKNOWN_MEMBER_ID";
        if (isGone && view.memberId === memberId) Object.assign(view, initialView());
      },
    });
  }

  #leave(client: Client): void {
    const { memberId } = this.#views.get(client)!;
    const leavers = [{ memberId, groupInstanceId: null }];
    this.rig.submit<{ errorCode: number }>(
      (context, to) => leaveGroup(context, { groupId: GROUP, leavers, to }),
      { errorResponse: () => ({ errorCode: 14 }), done: () => {} },
    );
  }

  /** Commits an offset, and asserts that only a member of the current generation succeeds. */
  #commit(client: Client): void {
    const { memberId, generationId } = this.#views.get(client)!;
    if (generationId < 0) return;
    const group = this.rig.classicGroup(GROUP);
    this.#committed += 1;
    const partition = {
      partitionIndex: 0,
      committedOffset: this.#committed,
      committedLeaderEpoch: -1,
      committedMetadata: null,
      ...untagged,
    };
    const topic = {
      name: "t",
      topicId: "AAAAAAAAAAAAAAAAAAAAAg",
      partitions: [partition],
      ...untagged,
    };
    const request = {
      groupId: GROUP,
      generationIdOrMemberEpoch: generationId,
      memberId,
      groupInstanceId: null,
      retentionTimeMs: -1,
      topics: [topic],
      ...untagged,
    };
    const isCurrent = group?.members.has(memberId) === true && group.generationId === generationId;
    const call = { request, apiVersion: 9 };
    this.rig.submit<OffsetCommitResponseDraft>(
      (context, to) => commitOffsets(context, { ...call, to }),
      {
        errorResponse: (error) => failedCommit(request, error),
        done: (response) => {
          const wasTaken = response.topics[0]!.partitions[0]!.errorCode === 0;
          assert.ok(isCurrent || !wasTaken, "a stale member's commit is rejected");
          const stored = this.rig.state.offsets.find(GROUP, "t", 0)?.offset;
          assert.equal(stored === request.topics[0]!.partitions[0]!.committedOffset, wasTaken);
        },
      },
    );
  }

  #check(): void {
    this.rig.checkReplay();
    const group = this.rig.classicGroup(GROUP);
    if (group === undefined) return;
    const isDurable = group.state === "Stable" || group.state === "Empty";
    if (isDurable) {
      assert.ok(group.generationId >= this.#newestGeneration, "generations never decrease");
      this.#newestGeneration = group.generationId;
    }
    for (const memberId of group.staticMembers.values()) assert.ok(group.members.has(memberId));
    if (group.members.size > 0) assert.ok(group.members.has(group.leaderId ?? ""));
  }
}

function initialView(): ClientView {
  return { memberId: "", generationId: -1, others: [], owned: [] };
}

/** Initial actions that leave two members in a stable group, as a useful starting state. */
const begun: readonly Action[] = [
  { kind: "join", client: "a" },
  { kind: "join", client: "b" },
  { kind: "join", client: "a" },
  { kind: "join", client: "b" },
  { kind: "advance", ms: 9_000 },
  { kind: "sync", client: "a" },
  { kind: "sync", client: "b" },
];

// Goal: the invariants of a classic group hold for any interleaving of client actions.
// Method: three clients perform random actions, with pauses, lost responses and coordinator
// restarts. After each action, the state is compared with a replay of the log.
test("no partition has two owners, generations never decrease, and stale commits are rejected", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 20, maxLength: 120, size: "max" }), async (list) => {
      const world = new World();
      for (const action of [...begun, ...list]) await world.act(action);
    }),
    { numRuns: bySize({ small: 40, medium: 200 }) },
  );
});
