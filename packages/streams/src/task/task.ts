import { messageOf } from "@naru/runtime";
import type {
  Cancellable,
  Process,
  PunctuationType,
  TaskContext,
} from "../processors/node-context.ts";
import type { Steps } from "../state/steps.ts";
import type { Store } from "../state/store.ts";
import type { Mark, TaskMarks } from "../state/task-marks.ts";
import type { InputRecord } from "../stream-record.ts";
import { topicName, type PlanNode, type SourceNode, type SubTopology } from "../topology/plan.ts";
import { TaskErrorHandler } from "./error-handler.ts";
import { Heap } from "./heap.ts";
import { Punctuations } from "./punctuations.ts";
import { RecordQueue } from "./record-queue.ts";
import { createSink } from "./sink.ts";
import { SourceReader } from "./source-reader.ts";
import type { TaskHost } from "./task-host.ts";

export interface TaskOptions {
  readonly id: string;
  readonly subTopology: SubTopology;
  /** The restored stores, in the sub-topology's order. */
  readonly stores: readonly Store[];
  readonly marks: TaskMarks;
}

/** Runs one sub-topology on one partition of each of its topics. All methods are synchronous. */
export class Task implements TaskContext {
  readonly id: string;
  readonly applicationId: string;
  readonly stores: readonly Store[];
  readonly marks: TaskMarks;
  /** The input queues, by full topic name. */
  readonly queues = new Map<string, RecordQueue>();
  readonly wallClock = new Punctuations();
  /** The highest timestamp that was processed; -1 before the first. */
  streamTime: number;
  isCommitRequested = false;
  readonly #host: TaskHost;
  readonly #failures: TaskErrorHandler;
  readonly #storesByName: ReadonlyMap<string, Store>;
  readonly #ready = new Heap<RecordQueue>();
  readonly #streamClock = new Punctuations();
  readonly #closers: (() => void)[] = [];

  constructor(host: TaskHost, { id, subTopology, stores, marks }: TaskOptions) {
    this.id = id;
    this.applicationId = host.settings.applicationId;
    this.stores = stores;
    this.marks = marks;
    this.streamTime = Math.max(-1, ...marks.partitionTimes.values());
    this.#host = host;
    this.#failures = new TaskErrorHandler(host, id);
    this.#storesByName = new Map(stores.map((store) => [store.options.spec.name, store]));
    this.#connect(subTopology.nodes);
    host.metrics["task-created-total"] += 1;
  }

  add(topic: string, records: readonly InputRecord[]): void {
    const queue = this.queues.get(topic)!;
    queue.add(records);
    if (queue.advance()) this.#ready.push(queue);
  }

  /** Processes the queued record with the lowest timestamp. Returns its queue, if there was one. */
  process(): RecordQueue | undefined {
    const queue = this.#ready.pop();
    if (queue === undefined) return undefined;
    const record = queue.take();
    this.streamTime = Math.max(this.streamTime, record.timestamp);
    this.#host.metrics["process-total"] += 1;
    queue.forward(record);
    this.#streamClock.run(this.streamTime);
    if (queue.advance()) this.#ready.push(queue);
    return queue;
  }

  /** Flushes the record caches in topological order. */
  *flush(): Steps {
    // Repeat, because a processor may write to a store that it shares with an upstream one.
    while (this.stores.some(({ dirtyBytes }) => dirtyBytes > 0)) {
      for (const store of this.stores) yield* store.flush();
    }
  }

  close(): void {
    for (const close of this.#closers.splice(0)) {
      try {
        close();
      } catch (error) {
        this.#host.logger.warn(
          `streams: a processor of task ${this.id} failed to close: ${messageOf(error)}`,
        );
      }
    }
  }

  nowMs(): number {
    return this.#host.nowMs();
  }

  store(name: string): Store {
    return this.#storesByName.get(name) ?? this.#host.globalStores.get(name)!;
  }

  mark(name: string, initial?: number): Mark {
    return this.marks.get(name, initial);
  }

  schedule(
    intervalMs: number,
    type: PunctuationType,
    punctuate: (timestamp: number) => void,
  ): Cancellable {
    if (type === "wallClockTime")
      return this.wallClock.add(this.nowMs() + intervalMs, intervalMs, punctuate);
    if (type !== "streamTime")
      throw new TypeError(
        `a punctuator's type is ${String(type)}, expected streamTime or wallClockTime.`,
      );
    // A restored task has already punctuated up to its stream time, so it keeps its schedule.
    const isRestored = this.queues.size === 0;
    const first = isRestored ? (Math.floor(this.streamTime / intervalMs) + 1) * intervalMs : 0;
    return this.#streamClock.add(first, intervalMs, punctuate);
  }

  requestCommit(): void {
    this.isCommitRequested = true;
  }

  onClose(close: () => void): void {
    this.#closers.push(close);
  }

  #connect(nodes: readonly PlanNode[]): void {
    const outlets = new Map(nodes.map(({ name }) => [name, new Outlet()]));
    for (const node of nodes) {
      if (node.kind === "source") continue;
      const { name } = node;
      const { forward, children } = outlets.get(name)!;
      const guard = (work: Process): Process => this.#guard(name, work);
      const drop = this.#failures.drop.bind(this.#failures, name);
      const work =
        node.kind === "sink"
          ? createSink(node, this.#host, this.#failures)
          : node.create({ name, task: this, forward, children, guard, drop });
      for (const parent of node.parents) outlets.get(parent)!.add(name, guard(work));
    }
    for (const node of nodes)
      if (node.kind === "source") this.#addQueues(node, outlets.get(node.name)!.forward);
  }

  #addQueues(source: SourceNode, forward: Process): void {
    const keepsInput = this.#host.settings.errorsDeadLetterQueueTopicName !== null;
    for (const topic of source.topics) {
      const name = topicName(this.applicationId, source, topic);
      const reader = new SourceReader({ source, topic, failures: this.#failures, keepsInput });
      this.queues.set(
        name,
        new RecordQueue(reader, forward, this.marks.partitionTimes.get(name) ?? -1),
      );
    }
  }

  #guard(node: string, work: Process): Process {
    return (record) => {
      try {
        work(record);
      } catch (error) {
        this.#failures.handle("processing", node, record, error);
      }
    };
  }
}

/** The children of a node. */
class Outlet {
  readonly children = new Map<string, Process>();
  readonly #inOrder: Process[] = [];

  readonly forward: Process = (record) => {
    for (const child of this.#inOrder) child(record);
  };

  add(name: string, child: Process): void {
    this.children.set(name, child);
    this.#inOrder.push(child);
  }
}
