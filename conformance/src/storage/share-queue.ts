import assert from "node:assert/strict";
import type { Kafka, NewTopic } from "@naru/client";
import { naruCommand } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";

const LIMIT_MS = 90_000;

/**
 * Share groups whose state must survive a change of brokers. Each round leaves one released record
 * in front of an accepted and a rejected one. The next round must receive only the released one.
 */
export class ShareQueue {
  readonly #groupIds: readonly string[];
  readonly #topic: string;
  #partitions: number[] = [];
  #round = 0;

  constructor(groupIds: readonly string[] = ["workers"], topic = "jobs") {
    this.#topic = topic;
    this.#groupIds = groupIds;
  }

  /** Creates the topic and the groups. */
  async create(kafka: Kafka, topic: Omit<NewTopic, "name"> = {}): Promise<void> {
    const admin = kafka.admin();
    await admin.createTopic({ name: this.#topic, ...topic });
    this.#partitions = topic.replicasAssignments?.map((_, partition) => partition) ?? [0];
    const offsets = this.#partitions.map((partition) => ({
      topic: this.#topic,
      partition,
      startOffset: 0,
    }));
    for (const groupId of this.#groupIds) {
      // The coordinator's metadata may lack the topic or the feature level at first.
      await until(`share group ${groupId}`, LIMIT_MS, async () => {
        await admin.alterShareGroupOffsets(groupId, offsets);
        return true;
      });
    }
  }

  /** Produces three records to each partition, and checks what each group receives. */
  async runRound(kafka: Kafka): Promise<void> {
    const records = this.#partitions.flatMap((partition) =>
      ["release", "accept", "reject"].map((value) => ({ topic: this.#topic, partition, value })),
    );
    await kafka.producer().send(records);
    await Promise.all(this.#groupIds.map((groupId) => this.#consume(kafka, groupId)));
    this.#round += 1;
  }

  /** Deletes the groups, and checks that their state is gone. */
  async delete(kafka: Kafka): Promise<void> {
    const admin = kafka.admin();
    await admin.deleteShareGroups(this.#groupIds);
    const partitions = this.#partitions.map((partition) => ({ topic: this.#topic, partition }));
    const offsets = await admin.listShareGroupOffsets(
      this.#groupIds.map((groupId) => ({ groupId, partitions })),
    );
    assert.deepEqual(
      offsets.flat().filter(({ startOffset }) => startOffset >= 0),
      [],
    );
  }

  async #consume(kafka: Kafka, groupId: string): Promise<void> {
    const first = 3 * this.#round;
    const offsets = [first - 3, first, first + 1, first + 2].filter((offset) => offset >= 0);
    const missing = new Set(
      this.#partitions.flatMap((partition) => offsets.map((offset) => `${partition}@${offset}`)),
    );
    await this.#untilLag(kafka, groupId, offsets.length);
    {
      await using consumer = kafka.shareConsumer({
        groupId,
        topics: [this.#topic],
        shareAcknowledgementMode: "explicit",
        fetchMaxWaitMs: 50,
      });
      while (missing.size > 0) {
        const records = await consumer.poll({ timeoutMs: LIMIT_MS });
        assert.ok(records.length > 0, `${groupId} did not receive ${[...missing].join()}`);
        for (const { partition, offset, deliveryCount } of records) {
          assert.ok(
            missing.delete(`${partition}@${offset}`),
            `${partition}@${offset} was redelivered`,
          );
          assert.equal(deliveryCount, offset < first ? 2 : 1);
        }
        // The first record of the round is released when the consumer closes.
        await consumer.accept(
          records.filter(({ offset }) => offset < first || offset === first + 1),
        );
        await consumer.reject(records.filter(({ offset }) => offset === first + 2));
      }
    }
    await this.#untilLag(kafka, groupId, 1);
  }

  async #untilLag(kafka: Kafka, groupId: string, expected: number): Promise<void> {
    await until(`the lag of ${groupId}`, LIMIT_MS, async () => {
      const offsets = await kafka.admin().listShareGroupOffsets(groupId);
      assert.deepEqual(
        offsets.map(({ lag }) => lag),
        this.#partitions.map(() => expected),
      );
      return true;
    });
  }
}

/** Runs the documented upgrade command. */
export async function enableShareGroups({
  bootstrap,
}: {
  readonly bootstrap: string;
}): Promise<void> {
  await output(naruCommand, [
    "feature",
    "upgrade",
    "share.version=1",
    "--bootstrap-server",
    bootstrap,
  ]);
}

/** Broker settings for a small state topic with frequent snapshots, and fast assignment. */
export const shareQueueSettings = {
  "share.coordinator.state.topic.num.partitions": "2",
  "share.coordinator.state.topic.replication.factor": "1",
  "share.coordinator.state.topic.min.isr": "1",
  "share.coordinator.snapshot.update.records.per.snapshot": "3",
  "group.share.min.heartbeat.interval.ms": "200",
  "group.share.heartbeat.interval.ms": "200",
  "group.share.assignment.interval.ms": "0",
} as const;
