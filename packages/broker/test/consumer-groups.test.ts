import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { consumerGroupHeartbeatCall } from "@naru/protocol/messages/consumer-group-heartbeat";
import { createPartitionsCall } from "@naru/protocol/messages/create-partitions";
import { connect } from "./crash-workload.ts";
import { GroupClient } from "./group-client.ts";
import type { WireClient } from "./wire-client.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const config = {
  "offsets.topic.num.partitions": 3,
  "group.consumer.assignment.interval.ms": 0,
} as const;

/**
 * A group member that accepts every assignment. `beat` returns its epoch and partitions as text.
 */
class Member {
  readonly #wire: WireClient;
  readonly #memberId: string;
  #epoch = 0;
  #owned: readonly { topicId: string; partitions: readonly number[] }[] = [];

  constructor(wire: WireClient, memberId: string) {
    this.#wire = wire;
    this.#memberId = memberId;
  }

  async beat(wishes: { topics?: string[]; pattern?: string } = {}): Promise<string> {
    const request = {
      groupId: "g",
      memberId: this.#memberId,
      memberEpoch: this.#epoch,
      rebalanceTimeoutMs: this.#epoch === 0 ? 30_000 : -1,
      subscribedTopicNames: wishes.topics ?? null,
      subscribedTopicRegex: wishes.pattern ?? null,
      topicPartitions: this.#owned,
    };
    const response = await this.#wire.call(consumerGroupHeartbeatCall, request, 1);
    if (response.errorCode !== 0) return errorByCode(response.errorCode);
    this.#epoch = response.memberEpoch;
    if (response.assignment !== null) this.#owned = response.assignment.topicPartitions;
    const has = this.#owned.flatMap(({ partitions }) => partitions).join();
    return `epoch ${this.#epoch} has ${has || "nothing"}`;
  }
}

async function memberOf(world: BrokerFixture, memberId: string): Promise<Member> {
  const { wire } = await connect(world.sim, world.broker);
  const client = new GroupClient(wire);
  assert.equal((await client.findCoordinator("g")).error, "NONE");
  return new Member(wire, memberId);
}

describe("consumer groups (KIP-848) in a broker", () => {
  test("assignments follow topic creation, added partitions and topic deletion", async () => {
    await withSimulatedBroker(
      async (world) => {
        const a = await memberOf(world, "a");
        assert.equal(await a.beat({ topics: ["orders"] }), "epoch 2 has nothing");
        await world.client.createTopic("orders");
        const created = await a.beat();
        assert.match(created, /^epoch 3 has 0/);
        const count = created.split(",").length;
        const { wire } = await connect(world.sim, world.broker);
        const topics = [{ name: "orders", count: count + 1, assignments: null }];
        const request = { topics, timeoutMs: 1_000, validateOnly: false };
        assert.equal((await wire.call(createPartitionsCall, request, 3)).results[0]!.errorCode, 0);
        assert.equal(await a.beat(), created.replace("3", "4").concat(`,${count}`));
        await world.client.deleteTopic("orders");
        assert.equal(await a.beat(), "epoch 4 has nothing");
        assert.equal(await a.beat(), "epoch 5 has nothing");
        await world.broker.close();
      },
      { config },
    );
  });

  test("members subscribe by name or pattern, and the group epoch survives a restart", async () => {
    await withSimulatedBroker(
      async (world) => {
        await world.client.createTopic("orders");
        const a = await memberOf(world, "a");
        const b = await memberOf(world, "b");
        const first = await a.beat({ pattern: "ord.*" });
        assert.equal(first, "epoch 1 has nothing");
        await world.sim.clock.after(1);
        assert.match(await a.beat(), /^epoch 2 has 0/);
        assert.equal(await b.beat({ topics: ["orders"] }), "epoch 3 has nothing");
        await world.broker.close();
        const next = await world.restart();
        const again = new Member((await connect(next.sim, next.broker)).wire, "b");
        assert.match(await again.beat({ topics: ["orders"] }), /^epoch 3 has nothing/);
        await next.broker.close();
      },
      { config },
    );
  });
});
