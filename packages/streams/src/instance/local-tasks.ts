import type { Consumer, TopicPartition } from "@naru/client";
import { deferred, type Deferred } from "@naru/runtime";
import type { TaskLayout } from "../topics/topic-layout.ts";
import { AssignedTask } from "./assigned-task.ts";
import { consumerOf, type InstanceParts } from "./instance-parts.ts";
import { tasksLost } from "./record-collector.ts";
import type { RunningTask } from "./running-task.ts";
import { nameOf, TaskAssignor } from "./task-assignor.ts";

/** Changelogs that are read at once. Each has connections and rows in memory. */
const RESTORE_COUNT_MAX = 4;

/**
 * This instance's place in the group, and its tasks. The group's callbacks only take notes and wake
 * the loop, which acts on them between two records: `rearrange`.
 */
export class LocalTasks {
  readonly consumer: Consumer;
  readonly assignor: TaskAssignor;
  /** Its `group.instance.id` and `transactional.id`. */
  readonly instanceId: string;
  readonly tasks = new Map<string, AssignedTask>();
  /**
   * Says why all tasks must go back to their last commit, when the loop did not meet that itself.
   */
  interruption: Error | undefined;
  readonly #parts: InstanceParts;
  readonly #wake: () => void;
  readonly #owned = new Set<string>();
  readonly #byPartition = new Map<string, AssignedTask>();
  readonly #restores = new Set<Promise<unknown>>();
  /** The group waits for this before it hands partitions on. */
  #givenBack: Deferred<void> | undefined;
  #isAssigned = false;
  #newsCount = 0;
  #handledCount = 0;
  #mayBeStale: boolean;
  #isClosed = false;

  constructor(parts: InstanceParts, wake: () => void) {
    const {
      host: { settings },
      layout,
      folder,
    } = parts;
    this.#parts = parts;
    this.#wake = wake;
    const { groupInstanceId } = settings.consumer;
    this.#mayBeStale = folder.isInherited || groupInstanceId !== undefined;
    this.instanceId = `${settings.applicationId}-${groupInstanceId ?? folder.processId}`;
    this.assignor = new TaskAssignor({
      tasks: () => layout.tasks,
      introduce: () => ({ server: settings.applicationServer, stored: folder.storedTasks() }),
    });
    this.consumer = consumerOf(parts, {
      topics: layout.tasks.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)),
      groupId: settings.applicationId,
      groupInstanceId: groupInstanceId ?? this.instanceId,
      partitionAssignmentStrategy: this.assignor,
      onPartitionsAssigned: (partitions) => this.#assigned(partitions),
      onPartitionsRevoked: (partitions) => this.#giveBack(partitions),
      onPartitionsLost: (partitions) => {
        this.interrupt(tasksLost());
        return this.#giveBack(partitions);
      },
    });
  }

  get running(): RunningTask[] {
    return [...this.tasks.values()].flatMap(({ running }) => running ?? []);
  }

  /** Whether it has all tasks that the group means it to have. */
  get isSettled(): boolean {
    return this.#isAssigned && !this.#hasNews;
  }

  get areAllRunning(): boolean {
    return this.isSettled && this.running.length === this.tasks.size;
  }

  taskOf(partition: TopicPartition): RunningTask | undefined {
    return this.#byPartition.get(nameOf(partition))?.running;
  }

  interrupt(reason: Error): void {
    this.interruption = reason;
    this.#wake();
  }

  /** Source topics have more partitions than before. */
  layoutChanged(): void {
    this.consumer.enforceRebalance("the topics of the application have new partitions");
    this.#noteNews();
  }

  /**
   * Closes the tasks that have moved, after `commit`; adds new ones; starts those that are
   * restored.
   */
  async rearrange(commit: () => Promise<void>): Promise<void> {
    if (this.#hasNews) {
      const wanted = this.#ownedTasks();
      const givenBack = this.#givenBack;
      const newsCount = this.#newsCount;
      const isWanted = ({ layout }: AssignedTask): boolean =>
        wanted.some(
          ({ id, partitions }) =>
            id === layout.id && partitions.length === layout.partitions.length,
        );
      const leaving = [...this.tasks.values()].filter((task) => !isWanted(task));
      if (leaving.some(({ running }) => running !== undefined)) await commit();
      for (const task of leaving) await this.#remove(task);
      for (const layout of wanted) if (!this.tasks.has(layout.id)) this.#add(layout);
      this.#handledCount = newsCount;
      givenBack?.resolve();
    }
    for (const task of this.tasks.values()) task.advance();
  }

  async suspend(): Promise<void> {
    this.interruption = undefined;
    await Promise.all(Array.from(this.tasks.values(), (task) => task.suspend()));
  }

  /** Its tasks must be suspended. */
  async close(options: { timeoutMs: number; leaveGroup?: true }): Promise<void> {
    this.#isClosed = true;
    this.tasks.clear();
    this.#givenBack?.resolve();
    await this.consumer.close(options);
  }

  get #hasNews(): boolean {
    return this.#handledCount < this.#newsCount;
  }

  #noteNews(): void {
    this.#newsCount += 1;
    this.#wake();
  }

  #ownedTasks(): TaskLayout[] {
    return this.#parts.layout.tasks.filter(({ partitions }) =>
      partitions.every((each) => this.#owned.has(nameOf(each))),
    );
  }

  #assigned(partitions: readonly TopicPartition[]): void {
    this.consumer.pause(...partitions);
    for (const each of partitions) this.#owned.add(nameOf(each));
    const { layout, isComplete = false, servers } = this.assignor.roster;
    const { applicationServer } = this.#parts.host.settings;
    // A static member gets its last assignment back without a rebalance. That may be of another
    // topology, or wait for a second rebalance which the killed process was to begin.
    const isCurrent =
      isComplete &&
      layout === this.assignor.layout &&
      this.#ownedTasks().every(({ id }) => servers?.[id] === applicationServer);
    const isStale = this.#mayBeStale && !isCurrent;
    if (isStale)
      this.consumer.enforceRebalance("the assignment of a restarted instance is out of date");
    this.#mayBeStale = false;
    this.#isAssigned = isComplete && !isStale;
    this.#noteNews();
  }

  async #giveBack(partitions: readonly TopicPartition[]): Promise<void> {
    if (this.#isClosed) return;
    for (const each of partitions) this.#owned.delete(nameOf(each));
    this.#isAssigned = false;
    this.#givenBack?.resolve();
    this.#givenBack = deferred();
    this.#noteNews();
    await this.#givenBack.promise;
  }

  #add(layout: TaskLayout): void {
    const task = new AssignedTask(layout, {
      ...this.#parts,
      consumer: this.consumer,
      inTurn: (read) => this.#inTurn(read),
      onRestored: this.#wake,
    });
    this.tasks.set(layout.id, task);
    for (const each of layout.partitions) this.#byPartition.set(nameOf(each), task);
  }

  async #remove(task: AssignedTask): Promise<void> {
    await task.suspend();
    this.tasks.delete(task.layout.id);
    for (const each of task.layout.partitions) this.#byPartition.delete(nameOf(each));
  }

  async #inTurn(read: () => Promise<void>): Promise<void> {
    while (this.#restores.size >= RESTORE_COUNT_MAX) await Promise.race(this.#restores);
    const reading = read();
    const over: Promise<unknown> = reading.catch(() => {}).then(() => this.#restores.delete(over));
    this.#restores.add(over);
    await reading;
  }
}
