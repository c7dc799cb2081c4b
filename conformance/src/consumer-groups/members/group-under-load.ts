import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { Client } from "./clients.ts";
import { CommitMonitor } from "./commit-monitor.ts";
import { MemberProcesses } from "./member-processes.ts";
import { type Assignor, type Assignment, assignmentViolation } from "./assignment-checks.ts";
import { GroupLedger } from "./ledger.ts";
import { TopicWriter } from "./writer.ts";

/** Broker settings with short rebalance delays and session timeouts. */
export const quickGroupSettings = {
  "group.initial.rebalance.delay.ms": "300",
  "offsets.topic.num.partitions": "5",
  "group.consumer.session.timeout.ms": "6000",
  "group.consumer.min.session.timeout.ms": "6000",
  "group.consumer.heartbeat.interval.ms": "500",
  "group.consumer.min.heartbeat.interval.ms": "500",
} as const;

/** Kafka's default for group.min.session.timeout.ms. */
const SESSION_MS = 6000;
const HEARTBEAT_MS = 500;
const STABLE_MS = 45_000;
const READ_MS = 8000;
/** Minimum number of new records per partition that a stable group must consume exactly once. */
const ROUND_RECORDS = 9;

export interface TrialOptions {
  /** The name of the group and of its topic. */
  readonly name: string;
  readonly partitions: number;
  /** The expected assignor, unless `untilStable` is called with another. */
  readonly assignor: Assignor;
}

/** A group under test. Records are produced continuously while members join and leave. */
export class GroupUnderLoad implements AsyncDisposable {
  readonly #broker: RunningBroker;
  readonly #options: TrialOptions;
  readonly #ledger: GroupLedger;
  readonly #writer: TopicWriter;
  readonly #commitMonitor: CommitMonitor;
  readonly #allProcesses = new Set<MemberProcesses>();
  readonly #activeProcesses = new Set<MemberProcesses>();
  #expectsStaleCommit = false;

  private constructor(
    broker: RunningBroker,
    options: TrialOptions,
    parts: { ledger: GroupLedger; writer: TopicWriter; commitMonitor: CommitMonitor },
  ) {
    this.#broker = broker;
    this.#options = options;
    this.#ledger = parts.ledger;
    this.#writer = parts.writer;
    this.#commitMonitor = parts.commitMonitor;
  }

  static async open(broker: RunningBroker, options: TrialOptions): Promise<GroupUnderLoad> {
    const { name, partitions } = options;
    const ledger = new GroupLedger(partitions);
    const writer = await TopicWriter.start(broker, name, partitions);
    await commitStartOffsets(broker, options);

    const onCommit = (partition: number, offset: number): void => {
      const at = performance.timeOrigin + performance.now();
      ledger.record({ at, member: "the broker", event: "committed", partition, offset });
    };
    const monitorOptions = { group: name, topic: name, partitions, onCommit };
    const commitMonitor = await CommitMonitor.start(broker, monitorOptions);
    return new GroupUnderLoad(broker, options, { ledger, writer, commitMonitor });
  }

  /** Starts `members` members that join the group. */
  join(client: Client, name: string, members: number): MemberProcesses {
    const processes = new MemberProcesses(
      client,
      {
        bootstrap: this.#broker.bootstrap,
        group: this.#options.name,
        topic: this.#options.name,
        protocol: client.protocol,
        assignor: client.assignor,
        name,
        members,
        sessionMs: SESSION_MS,
        heartbeatMs: HEARTBEAT_MS,
      },
      this.#ledger,
    );
    this.#allProcesses.add(processes);
    this.#activeProcesses.add(processes);
    return processes;
  }

  async leave(processes: MemberProcesses): Promise<void> {
    if (processes.client.isKcat === true) {
      await this.#writer.pause();
      await this.#untilAllRead();
    }
    this.#activeProcesses.delete(processes);
    await processes.leave();
    this.#writer.resume();
  }

  async kill(processes: MemberProcesses): Promise<void> {
    this.#activeProcesses.delete(processes);
    await processes.kill();
  }

  /** Suspends the members with SIGSTOP, so that the broker must expire them. */
  pause(processes: MemberProcesses): void {
    this.#activeProcesses.delete(processes);
    processes.pause();
  }

  resume(processes: MemberProcesses): void {
    processes.resume();
    this.#expectsStaleCommit ||= processes.client.commitsAfterExpiry === true;
    this.#activeProcesses.add(processes);
  }

  /**
   * Waits until the active members have a valid assignment, and checks that new records are
   * consumed exactly once. Returns the assignment.
   */
  async untilStable(description: string, assignor = this.#options.assignor): Promise<Assignment> {
    const { partitions } = this.#options;
    const members = [...this.#activeProcesses].flatMap((processes) => processes.members);
    const { assignment, from, to } = await until(description, STABLE_MS, async () => {
      const found = this.#ledger.assignment(members);
      const violation = assignmentViolation(found, assignor, partitions);
      if (violation !== undefined) throw new Error(`${violation}\n${this.#recentErrors()}`);
      const { changeCount } = this.#ledger;
      const start = [...this.#writer.endOffsets];
      await this.#waitForNewRecords(start);
      const end = [...this.#writer.endOffsets];
      await until("what was written is read", READ_MS, () =>
        this.#ledger.findMiscounted(0, start, end).length === 0 ? true : undefined,
      );
      if (changeCount !== this.#ledger.changeCount) throw new Error("the group changed again");
      return { assignment: found, from: start, to: end };
    });
    if (!this.#redelivers) {
      const notReadOnce = this.#ledger.findMiscounted(1, from, to);
      assert.deepEqual(notReadOnce, [], `${description}: what a stable group reads, it reads once`);
    }
    return assignment;
  }

  /** Stops the load, and checks that all records were consumed and committed with no violation. */
  async finish(): Promise<void> {
    await this.#writer.stop();
    const { endOffsets } = this.#writer;
    await this.#untilAllRead();
    await until("all is committed", READ_MS, () => {
      const { committed } = this.#commitMonitor;
      if (committed.every((offset, partition) => offset === endOffsets[partition])) return true;
      throw new Error(`committed are ${committed.join(", ")}, expected ${endOffsets.join(", ")}`);
    });
    for (const processes of this.#activeProcesses) await this.leave(processes);

    const redelivers = this.#redelivers || this.#expectsStaleCommit;
    if (!redelivers) {
      assert.deepEqual(this.#commitMonitor.violations, [], "committed offsets must not go back");
    }
    this.#ledger.check({ redelivers });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const processes of this.#allProcesses) await processes.kill();
    await Promise.all([this.#writer.stop(), this.#commitMonitor.stop()]);
  }

  async #untilAllRead(): Promise<void> {
    const ends = [...this.#writer.endOffsets];
    const start = ends.map(() => 0);
    await until("every record is read", STABLE_MS, () => {
      const unread = this.#ledger.findMiscounted(0, start, ends);
      if (unread.length === 0) return true;
      const examples = unread.slice(0, 20).join(", ");
      throw new Error(`${unread.length} are not: ${examples}\n${this.#recentErrors()}`);
    });
  }

  get #redelivers(): boolean {
    return [...this.#allProcesses].some(({ client }) => client.redelivers === true);
  }

  async #waitForNewRecords(start: readonly number[]): Promise<void> {
    await until("records are written", READ_MS, () =>
      this.#writer.endOffsets.every((end, index) => end >= start[index]! + ROUND_RECORDS)
        ? true
        : undefined,
    );
  }

  #recentErrors(): string {
    return [...this.#allProcesses].map(({ recentErrors }) => recentErrors).join("\n");
  }
}

/**
 * Commits offset 0 for every partition, so that no member needs `auto.offset.reset`. If a rebalance
 * interrupts that reset, librdkafka can repeat it 500 ms later and deliver the first records twice.
 * This also happens with Apache Kafka.
 */
async function commitStartOffsets(broker: RunningBroker, options: TrialOptions): Promise<void> {
  const { name, partitions } = options;
  const offsets = Array.from({ length: partitions }, (_, partition) => ({
    topic: name,
    partition,
    offset: 0,
  }));

  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
  await kafka.admin().alterConsumerGroupOffsets(name, offsets);
}
