import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import * as fc from "fast-check";
import { ConsumerClient, GROUP } from "../consumer/consumer.fixture.ts";
import { GroupRig, errorOf } from "../group.fixture.ts";
import { ClassicClient } from "./classic-client.fixture.ts";

const TOPIC = "orders";
const PARTITIONS = 4;
const names = ["a", "b", "c", "d"] as const;
type Name = (typeof names)[number];
/** Enough heartbeat rounds to get from any assignment to the next. */
const SETTLING_ROUNDS = 16;
const HEARTBEAT_MS = 3_000;

type Action =
  | { readonly kind: "classic" | "consumer" | "leave" | "die" | "beat"; readonly name: Name }
  | { readonly kind: "advance"; readonly ms: number }
  | { readonly kind: "restart" };

const actions: fc.Arbitrary<Action> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      kind: fc.constantFrom("classic", "consumer", "leave", "die", "beat", "beat", "beat", "beat"),
      name: fc.constantFrom(...names),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant("advance" as const),
      ms: fc.constantFrom(1, 2_000, 10_000, 20_000, 46_000),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: "restart" as const }) },
);

interface Client {
  beat(): void;
  leave(): void;
  readonly owned: readonly number[];
}

/** A group in which clients of both protocols join and leave with arbitrary timing. */
class World {
  readonly rig = new GroupRig({ initialRebalanceDelayMs: 0 });
  readonly #clients = new Map<Name, Client>();
  #incarnationCount = 0;
  #epoch = 0;

  constructor() {
    this.rig.topics.create(TOPIC, PARTITIONS);
  }

  async act(action: Action): Promise<void> {
    switch (action.kind) {
      case "advance":
        await this.rig.clock.advance(action.ms);
        break;
      case "restart":
        this.rig.restart();
        break;
      case "classic":
        this.#replace(action.name, new ClassicClient(this.rig, GROUP));
        break;
      case "consumer":
        this.#incarnationCount += 1;
        this.#replace(action.name, consumer(this.rig, `${action.name}-${this.#incarnationCount}`));
        break;
      case "beat":
        this.#clients.get(action.name)?.beat();
        break;
      case "leave":
        this.#clients.get(action.name)?.leave();
        this.#clients.delete(action.name);
        break;
      case "die":
        this.#clients.delete(action.name);
    }
    await this.rig.clock.advance(0);
    this.check();
  }

  /** Sends heartbeats from live clients until dead members have expired. */
  async settle(): Promise<void> {
    if (this.#clients.size === 0) await this.act({ kind: "classic", name: "a" });
    for (let round = 0; round < 2 * SETTLING_ROUNDS; round += 1) {
      await this.act({ kind: "advance", ms: HEARTBEAT_MS });
      for (const client of this.#clients.values()) client.beat();
      await this.rig.clock.advance(0);
      this.check();
    }
  }

  get owned(): number[] {
    const all = [...this.#clients.values()].flatMap(({ owned }) => owned);
    return all.toSorted((a, b) => a - b);
  }

  check(): void {
    const group = this.rig.state.groups.get(GROUP);
    this.rig.checkReplay();
    if (group === undefined || group.state === "Empty") {
      // The epoch can restart once the group has been empty.
      this.#epoch = 0;
      return;
    }
    const epoch = group.type === "classic" ? group.generationId : group.groupEpoch;
    assert.ok(epoch >= this.#epoch, `epoch ${epoch} after ${this.#epoch}`);
    this.#epoch = epoch;
    if (group.type !== "consumer") return;
    const held = [...group.members.values()].flatMap(({ assigned, pendingRevocation }) =>
      [assigned, pendingRevocation].flatMap((owned) =>
        [...owned.values()].flatMap((partitions) => [...partitions.keys()]),
      ),
    );
    assert.equal(new Set(held).size, held.length, `held twice: ${held.join()}`);
  }

  #replace(name: Name, client: Client): void {
    this.#clients.get(name)?.leave();
    // The group may have become empty, which resets the expected epoch.
    this.check();
    this.#clients.set(name, client);
    client.beat();
  }
}

/** Creates a consumer protocol client that rejoins after any error. */
function consumer(rig: GroupRig, memberId: string): Client {
  const client = new ConsumerClient(rig, memberId, { topics: [TOPIC] });
  const onResponse = (response: { errorCode: number }): void => {
    if (errorOf(response) === "NONE") return;
    client.epoch = 0;
    client.owned = [];
  };
  return {
    beat: () => (client.epoch === 0 ? client.join(onResponse) : client.beat(onResponse)),
    leave: () => client.leave(-1, () => {}),
    get owned() {
      return client.owned.flatMap(({ partitions }) => partitions);
    },
  };
}

/** The group becomes empty between two heartbeats, so its epoch starts again. */
const expiresWhileSettling: Action[] = [
  { kind: "consumer", name: "d" },
  { kind: "die", name: "d" },
  { kind: "advance", ms: 20_000 },
  { kind: "classic", name: "a" },
  { kind: "advance", ms: 20_000 },
];

// Goal: a group keeps its invariants through conversions while members join, leave, crash and lag.
// Method: random clients of both protocols. After each action, no partition is held twice, epochs
// never decrease, and a replay of the log matches the live state. At the end, each partition has
// exactly one owner.
test("a group with members of both protocols assigns each partition once, and becomes stable", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { maxLength: 40 }), async (script) => {
      const world = new World();
      for (const action of script) await world.act(action);
      await world.settle();
      assert.deepEqual(world.owned, [0, 1, 2, 3]);
    }),
    { numRuns: bySize({ small: 20, medium: 100 }), examples: [[expiresWhileSettling]] },
  );
});

test("a coordinator restart does not lose the rebalance that follows a downgrade", async () => {
  const world = new World();
  await world.act({ kind: "consumer", name: "d" });
  await world.act({ kind: "advance", ms: 20_000 });
  await world.act({ kind: "classic", name: "a" });
  await world.act({ kind: "leave", name: "d" });
  await world.act({ kind: "restart" });
  await world.settle();
  assert.deepEqual(world.owned, [0, 1, 2, 3]);
  await world.act({ kind: "restart" });
  assert.equal(world.rig.state.groups.get(GROUP)?.state, "Stable");
});
