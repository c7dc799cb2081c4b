import * as timers from "node:timers/promises";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import type { PartitionName } from "@naru/harness/wire/topic";

const FIND_LIMIT_MS = 30_000;
const PAUSE_MS = 250;
const OFFSET_FETCH_VERSION = 7;

/** Polls a group's committed offsets and checks that they never decrease. */
export class CommitMonitor {
  /** Offset regressions, and any error that stopped the polling. */
  readonly violations: string[] = [];
  readonly committed: number[];
  readonly #connection: WireConnection;
  readonly #group: string;
  readonly #topic: string;
  readonly #onCommit: (partition: number, offset: number) => void;
  #isStopped = false;
  #running: Promise<unknown> | undefined;

  private constructor(connection: WireConnection, options: CommitMonitorOptions) {
    this.#connection = connection;
    this.#group = options.group;
    this.#topic = options.topic;
    this.#onCommit = options.onCommit;
    this.committed = Array.from({ length: options.partitions }, () => 0);
  }

  static async start(address: Address, options: CommitMonitorOptions): Promise<CommitMonitor> {
    using first = await WireConnection.open(address);
    const coordinator = await until("the group's coordinator", FIND_LIMIT_MS, async () => {
      const found = await first.response(calls.findCoordinator, 3, { key: options.group });
      return found.errorCode === 0 ? found : undefined;
    });
    const monitor = new CommitMonitor(await WireConnection.open(coordinator), options);
    monitor.#running = monitor
      .#run()
      .catch((error: unknown) => monitor.violations.push(String(error)));
    return monitor;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
    this.#connection[Symbol.dispose]();
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      await this.#poll();
      await timers.setTimeout(PAUSE_MS);
    }
  }

  async #poll(): Promise<void> {
    const partitionIndexes = [...this.committed.keys()];
    const { topics } = await this.#connection.response(calls.offsetFetch, OFFSET_FETCH_VERSION, {
      groupId: this.#group,
      topics: [{ name: this.#topic, partitionIndexes }],
    });
    for (const { partitionIndex, committedOffset, errorCode } of topics[0]?.partitions ?? []) {
      // Skip errors from a coordinator that is not ready, and -1, which means no committed offset.
      if (errorCode !== 0 || committedOffset < 0) continue;
      const before = this.committed[partitionIndex]!;
      if (committedOffset < before) {
        this.violations.push(`partition ${partitionIndex}: ${before}, then ${committedOffset}`);
      }
      if (committedOffset > before) this.#onCommit(partitionIndex, committedOffset);
      this.committed[partitionIndex] = committedOffset;
    }
  }
}

export interface CommitMonitorOptions extends Omit<PartitionName, "partition"> {
  readonly group: string;
  readonly partitions: number;
  /** Called when a partition's committed offset increases. */
  readonly onCommit: (partition: number, offset: number) => void;
}
