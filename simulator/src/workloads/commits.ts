import type { Kafka } from "@naru/client";
import type { Findings } from "../checkers.ts";
import { longTimeouts, type WorkloadContext, type Workload } from "./workload.ts";

const TOPIC = "marked";

/**
 * Commits offsets, each for a new group, so that a later commit cannot hide the loss of an earlier
 * one.
 */
export class CommitWorkload implements Workload {
  readonly topics = [{ name: TOPIC, numPartitions: 1 }];
  readonly #context: WorkloadContext;
  readonly #acknowledged: { readonly groupId: string }[] = [];

  constructor(context: WorkloadContext) {
    this.#context = context;
  }

  async run(): Promise<void> {
    const { cluster, faultsEnded } = this.#context;
    const { clock, random } = cluster.sim;
    await using kafka = cluster.kafka("copier", longTimeouts);
    while (!faultsEnded.aborted) {
      const groupId = `mark-${this.#acknowledged.length}`;
      await kafka
        .admin()
        .alterConsumerGroupOffsets(groupId, [{ topic: TOPIC, partition: 0, offset: 0 }]);
      this.#acknowledged.push({ groupId });
      await clock.after(random.integer(3_000));
    }
  }

  async check(kafka: Kafka): Promise<Findings> {
    const offsets = await kafka.admin().listConsumerGroupOffsets(this.#acknowledged);
    return this.#acknowledged.flatMap(({ groupId }, index) =>
      offsets[index]?.length === 1 ? [] : [`lost commit: group ${groupId} has no offset.`],
    );
  }
}
