import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { ZERO_UUID, type ErrorName } from "@naru/protocol";
import type { ClusterView, TopicView } from "./cluster-view.ts";
import { emptyMetadata } from "./metadata.fixture.ts";
import type { Metadata } from "./metadata.ts";

interface TopicSpec {
  readonly name?: string;
  readonly topicId?: string;
  readonly error?: ErrorName;
  /** Leader and leader epoch of each partition. */
  readonly leaders?: readonly (readonly [leaderId: number, leaderEpoch: number])[];
}

function topic({
  name = "orders",
  topicId = "id-1",
  error = "NONE",
  leaders = [],
}: TopicSpec): TopicView {
  const partitions = leaders.map(([leaderId, leaderEpoch], index) => {
    return { index, error: "NONE" as const, leaderId, leaderEpoch, replicas: [], isr: [] };
  });
  const order = partitions.map(({ index }) => index);
  return { name, topicId, isInternal: false, error, partitions, order };
}

function response(...topics: readonly TopicSpec[]): ClusterView {
  const views = topics.map((spec) => topic(spec));
  return {
    clusterId: "c",
    controllerId: 1,
    brokers: new Map(),
    topics: new Map(views.map((view) => [view.name, view])),
  };
}

function metadata(...topics: readonly TopicSpec[]): Metadata {
  const known = emptyMetadata();
  known.merge(response(...topics));
  return known;
}

describe("merged metadata", () => {
  test("keeps topics that a response omits", () => {
    const known = metadata({ leaders: [[1, 3]] });
    known.merge(response({ name: "payments", topicId: "id-2", leaders: [[2, 1]] }));
    assert.equal(known.leaderOf("orders", 0), 1);
    assert.equal(known.leaderOf("payments", 0), 2);
    assert.equal(known.nameOf("id-1"), "orders");
  });

  const lowerEpochs = [
    ["accepts a leader without an epoch at once", "id-1", [2, -1], [-1, -1, -1, -1, -1, -1]],
    ["accepts a repeated lower epoch of the same leader", "id-1", [1, 2], [3, 3, 3, 3, 2, 2]],
    ["accepts a repeated lower epoch without a topic ID", ZERO_UUID, [2, 0], [3, 3, 3, 3, 0, 0]],
    ["never returns to a former leader of the same topic", "id-1", [2, 2], [3, 3, 3, 3, 3, 3]],
  ] as const;
  for (const [name, topicId, leader, expected] of lowerEpochs) {
    test(name, () => {
      const known = metadata({ topicId, leaders: [[1, 3]] });
      const epochs = expected.map(() => {
        known.merge(response({ topicId, leaders: [leader] }));
        return known.partition("orders", 0)?.leaderEpoch;
      });
      assert.deepEqual(epochs, expected);
    });
  }

  test("ignores a response without brokers", () => {
    const brokers = new Map([[1, { nodeId: 1, host: "a", port: 9092, rack: null }]]);
    const known = emptyMetadata();
    known.merge({ ...response({ leaders: [[1, 3]] }), brokers });

    known.merge(response({ error: "UNKNOWN_TOPIC_OR_PARTITION" }));
    known.mergeAll(response());
    assert.deepEqual([known.brokers, known.leaderOf("orders", 0)], [brokers, 1]);
  });

  test("counts only consecutive responses with a lower epoch", () => {
    const known = metadata({ leaders: [[1, 3]] });
    for (const epoch of [2, 2, 2, 2, 3, 2]) known.merge(response({ leaders: [[1, epoch]] }));
    assert.equal(known.partition("orders", 0)?.leaderEpoch, 3);
  });

  test("ignores a leader with an older leader epoch", () => {
    const known = metadata({
      leaders: [
        [1, 3],
        [1, 3],
      ],
    });
    known.merge(
      response({
        leaders: [
          [2, 2],
          [2, 4],
        ],
      }),
    );
    assert.equal(known.leaderOf("orders", 0), 1);
    assert.equal(known.leaderOf("orders", 1), 2);
  });

  test("resets the leader epochs of a deleted and recreated topic", () => {
    const known = metadata({ leaders: [[1, 30]] });
    known.merge(response({ topicId: "id-9", leaders: [[2, 0]] }));
    assert.equal(known.leaderOf("orders", 0), 2);
    assert.equal(known.nameOf("id-1"), undefined);
    assert.equal(known.nameOf("id-9"), "orders");
  });

  test("drops a deleted topic, but keeps one with a transient error", () => {
    const known = metadata({ leaders: [[1, 3]] });
    known.merge(response({ error: "LEADER_NOT_AVAILABLE" }));
    assert.equal(known.leaderOf("orders", 0), 1);
    assert.equal(known.errorOf("orders"), "LEADER_NOT_AVAILABLE");
    known.merge(response({ error: "UNKNOWN_TOPIC_OR_PARTITION" }));
    assert.equal(known.topic("orders"), undefined);
    assert.equal(known.errorOf("orders"), "UNKNOWN_TOPIC_OR_PARTITION");
  });

  test("accepts a leader from an error response only if its epoch is newer", () => {
    const known = metadata({ leaders: [[1, 3]] });
    const where = { topic: "orders", partition: 0 };
    assert.equal(known.learnLeader(where, { leaderId: 2, leaderEpoch: 3 }), false);
    assert.equal(known.learnLeader(where, { leaderId: 2, leaderEpoch: 4 }), true);
    assert.equal(known.leaderOf("orders", 0), 2);
  });

  test("is cleared when the cluster id changes", () => {
    const known = metadata({ leaders: [[1, 3]] });
    known.merge({ ...response(), clusterId: "another" });
    assert.equal(known.topic("orders"), undefined);
  });
});
