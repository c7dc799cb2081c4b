import type { Consumer, OffsetToCommit, TopicPartition } from "@naru/client";
import { toError } from "@naru/runtime";
import type { Storage } from "../state/storage.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import type { Store } from "../state/store.ts";
import { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { createStore } from "../task/task-host.ts";
import type { TaskLayout } from "../topics/topic-layout.ts";
import { consumerOf, type InstanceParts } from "./instance-parts.ts";
import { migrateStore } from "./migrate-store.ts";
import { Retries, unlessAborted } from "./retries.ts";
import { RunningTask, type RestoredTask } from "./running-task.ts";
import { confirmBeforeRestore, StoreRestore } from "./store-restore.ts";

export interface AssignedTaskOptions extends InstanceParts {
  readonly consumer: Consumer;
  /** Runs a changelog read when one of the limited restore slots is free. */
  readonly withRestoreSlot: (read: () => Promise<void>) => Promise<void>;
  readonly onRestored: () => void;
}

/**
 * A task assigned to this instance.
 *
 *   suspended ── advance ──> restoring, in the background ──> restored ── advance ──> running
 *       ^─────────────────────────────── suspend ───────────────────────────────────────┘
 *
 * An abort suspends the task. Only its storages are kept, and they contain no uncommitted data.
 */
export class AssignedTask {
  readonly layout: TaskLayout;
  running: RunningTask | undefined;
  readonly #options: AssignedTaskOptions;
  readonly #storages = new Map<string, Storage>();
  /**
   * The offsets chosen by `autoOffsetReset`, by topic. An abort before the first commit rewinds to
   * them.
   */
  readonly #resetOffsets = new Map<string, number>();
  #restore: { readonly controller: AbortController; readonly done: Promise<void> } | undefined;
  #beganAtLatest = false;
  #restoreResult: RestoredTask | Error | undefined;

  constructor(layout: TaskLayout, options: AssignedTaskOptions) {
    this.layout = layout;
    this.#options = options;
  }

  /** Starts the restore, or starts running once it is complete. Throws if the restore failed. */
  advance(): void {
    if (this.#restore === undefined) {
      const controller = new AbortController();
      this.#restore = { controller, done: this.#restoreInBackground(controller.signal) };
    }
    if (this.running !== undefined || this.#restoreResult === undefined) return;
    if (!("offsets" in this.#restoreResult)) throw this.#restoreResult;
    this.running = new RunningTask(this.#options, this.#options.consumer, this.#restoreResult);
    // Commit the start offset, or a restart after a crash would reset to a later log end.
    if (this.#beganAtLatest) this.running.task.requestCommit();
  }

  /** Discards all state that is not committed to the storages, and closes their files. */
  async suspend(): Promise<void> {
    this.#options.consumer.pause(...this.layout.partitions);
    this.running?.task.close();
    this.running = undefined;
    this.#restore?.controller.abort();
    await this.#restore?.done;
    this.#restore = undefined;
    this.#restoreResult = undefined;
    for (const storage of this.#storages.values()) storage.close();
  }

  async #restoreInBackground(signal: AbortSignal): Promise<void> {
    const { kafka, host, consumer, onRestored } = this.#options;
    const { id, subTopology, partitions } = this.layout;

    const attempt = async (): Promise<RestoredTask> => {
      // Fetch offsets first. This waits for the previous owner's transaction, so the changelogs are
      // complete.
      const committed = await unlessAborted(consumer.committed(partitions), signal);
      const offsets = await Promise.all(
        partitions.map(
          async (each) =>
            committed.find(({ topic }) => topic === each.topic) ?? this.#resetOffset(each, signal),
        ),
      );

      if (subTopology.stores.length > 0) await confirmBeforeRestore(kafka, signal);
      const task = {
        id,
        subTopology,
        offsets,
        offsetMetadata: new TaskOffsetMetadata(committed, Math.floor(host.nowMs())),
        stores: [] as Store[],
      };
      for (const spec of subTopology.stores)
        task.stores.push(await this.#restoreStore(spec, task, signal));
      return task;
    };

    this.#restoreResult = await new Retries(kafka, host.settings.taskTimeoutMs, signal)
      .run(attempt)
      .catch(toError);
    onRestored();
  }

  async #restoreStore(
    spec: StoreSpec,
    { id, offsetMetadata, offsets }: RestoredTask,
    signal: AbortSignal,
  ): Promise<Store> {
    const { host, stateDirectory, layout, withRestoreSlot } = this.#options;
    const { partition } = this.layout;
    const storage = await stateDirectory.open(id, spec, this.#storages.get(spec.name));
    this.#storages.set(spec.name, storage);
    const store = createStore(host, { spec, storage, partition, marks: offsetMetadata });
    if (layout.topic(store.options.topic)?.partitions[partition] === undefined) {
      await migrateStore(this.#options, store, signal);
      return store;
    }
    const restore = new StoreRestore(this.#options, store, { signal, taskId: id });
    await restore.plan(
      [partition],
      offsets.find(({ topic }) => topic === store.options.topic)?.offset,
    );

    let pendingRead: Promise<void> | undefined;
    const read = async (): Promise<void> => {
      signal.throwIfAborted();
      // Use read_committed even with at-least-once, since an earlier run may have been
      // exactly-once.
      await using consumer = consumerOf(
        this.#options,
        store.options.send === undefined ? {} : { isolationLevel: "read_committed" },
      );
      await restore.run(consumer);
    };
    await restore.track(async () => {
      // A suspension waits for a read that has started, but not for one that is still queued.
      try {
        await unlessAborted(
          withRestoreSlot(() => (pendingRead = read())),
          signal,
        );
      } finally {
        await pendingRead;
      }
    });
    return store;
  }

  async #resetOffset(
    { topic, partition }: TopicPartition,
    signal: AbortSignal,
  ): Promise<OffsetToCommit> {
    const { consumer, host } = this.#options;
    if (!this.#resetOffsets.has(topic)) {
      const source = this.layout.subTopology.sources.find(({ topics }) =>
        topics.some(({ name }) => name === topic),
      );
      const isLatest =
        source !== undefined &&
        (source.autoOffsetReset ?? host.settings.autoOffsetReset) === "latest";
      const [found] = await consumer[isLatest ? "endOffsets" : "beginningOffsets"](
        [{ topic, partition }],
        { signal },
      );
      this.#beganAtLatest ||= isLatest;
      this.#resetOffsets.set(topic, found!.offset);
    }
    return { topic, partition, offset: this.#resetOffsets.get(topic)! };
  }
}
