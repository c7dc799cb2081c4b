import type { Kafka, Producer } from "@naru/client";
import type { RunningProcess } from "@naru/harness/processes";
import { startMember, type Behaviour } from "./members.ts";
import type { Recorder } from "./recorder.ts";
import { END_MINUTE, FAULT_MINUTE, FIX_MINUTE, type Trace } from "./trace.ts";

export interface GroupFixtureDeps {
  readonly kafka: Kafka;
  readonly bootstrap: string;
  readonly producer: Producer;
  readonly recorder: Recorder;
  readonly clientProcess: RunningProcess;
}

/** The topics, traffic and members of one staged group. The first topic has the group's name. */
export class GroupFixture {
  readonly groupId: string;
  readonly kafka: Kafka;
  /** Records per second for each partition of each topic. */
  readonly #rates = new Map<string, readonly number[]>();
  readonly #deps: GroupFixtureDeps;
  readonly #trace: Trace;
  readonly #memberStoppers: (() => void)[] = [];
  #memberCount = 0;

  constructor(groupId: string, deps: GroupFixtureDeps) {
    this.groupId = groupId;
    this.kafka = deps.kafka;
    this.#deps = deps;
    this.#trace = { groupId, partitions: [], descriptions: [], groupRecords: [], topicConfigs: [] };
    deps.recorder.traces.set(groupId, this.#trace);
  }

  get secondTopic(): string {
    return `${this.groupId}.second`;
  }

  /** Sets the records per second for each partition. Creates the topic or missing partitions. */
  async setTraffic(rates: readonly number[], topic = this.groupId): Promise<void> {
    const admin = this.kafka.admin();
    const existing = this.#rates.get(topic)?.length ?? 0;
    if (existing === 0) await admin.createTopic({ name: topic, numPartitions: rates.length });
    else if (rates.length > existing)
      await admin.createPartitions([{ name: topic, totalCount: rates.length }]);

    for (let partition = existing; partition < rates.length; partition += 1) {
      const timelines = { batches: [], startOffset: [], unstableOffset: [], commits: [] };
      this.#trace.partitions.push({ topic, partition, ...timelines });
    }
    this.#rates.set(topic, rates);

    // A KafkaJS subscription fails until the broker has applied the new topic's metadata.
    if (existing === 0) await this.kafka.runtime.clock.after(10_000);
  }

  async configure(set: Readonly<Record<string, string>>): Promise<void> {
    await this.kafka.admin().incrementalAlterConfigs([{ type: "topic", name: this.groupId, set }]);
    this.#trace.topicConfigs.push([this.#deps.recorder.elapsedMs, set]);
  }

  /** Sends a number of records to each partition. */
  async send(
    counts: readonly number[],
    { topic = this.groupId, value = "good", ageMs = 0 } = {},
  ): Promise<void> {
    const timestamp = this.kafka.runtime.clock.nowMs() - ageMs;
    const records = counts.flatMap((length, partition) =>
      Array.from({ length }, () => ({ topic, partition, value, timestamp })),
    );
    if (records.length > 0) await this.#deps.producer.send(records);
  }

  /** Sends the traffic every two seconds until the recording ends. */
  async produce(): Promise<void> {
    for (let second = 2; second < END_MINUTE * 60; second += 2) {
      await this.waitUntilMinute(second / 60);
      const dueCount = (rate: number): number =>
        Math.floor(rate * second) - Math.floor(rate * (second - 2));
      for (const [topic, rates] of this.#rates) await this.send(rates.map(dueCount), { topic });
    }
  }

  startMembers(count: number, behaviour: Behaviour = {}): void {
    for (let left = count; left > 0; left -= 1) {
      this.#memberCount += 1;
      const clientId = `member-${this.#memberCount}`;
      const config = {
        "bootstrap.servers": this.#deps.bootstrap,
        "group.id": this.groupId,
        "client.id": clientId,
        ...behaviour.config,
      };
      const id = `${this.groupId}/${clientId}`;
      const member = { id, topic: this.groupId, ...behaviour, config };
      this.#memberStoppers.push(startMember(this.#deps.clientProcess, member));
    }
  }

  /** Stops the members that started first. */
  stop(count = Infinity): void {
    for (const stop of this.#memberStoppers.splice(0, count)) stop();
  }

  /** Replaces all members. */
  redeploy(count: number, behaviour: Behaviour = {}): void {
    this.stop();
    this.startMembers(count, behaviour);
  }

  /** Waits for a minute of the recording. */
  waitUntilMinute(minute: number): Promise<void> {
    const leftMs = minute * 60_000 - this.#deps.recorder.elapsedMs;
    return this.kafka.runtime.clock.after(Math.max(0, Math.round(leftMs)));
  }

  waitForFaultTime(): Promise<void> {
    return this.waitUntilMinute(FAULT_MINUTE);
  }

  waitForFixTime(): Promise<void> {
    return this.waitUntilMinute(FIX_MINUTE);
  }
}
