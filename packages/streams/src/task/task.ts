import { reasonOf } from "@naru/runtime";
import type { Process } from "../processors/node-context.ts";
import type { Store } from "../state/store.ts";
import type { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import type { InputRecord, OutputRecord } from "../stream-record.ts";
import { topicName, type SourceNode, type SubTopology } from "../topology/plan.ts";
import { stageNumbers } from "../topology/stage-numbers.ts";
import { TaskErrorHandler } from "./error-handler.ts";
import { Heap } from "./heap.ts";
import { Pipeline } from "./pipeline.ts";
import { RecordQueue } from "./record-queue.ts";
import { SourceReader } from "./source-reader.ts";
import type { Stage } from "./stage.ts";
import { TaskHorizons } from "./task-horizons.ts";
import type { TaskHost } from "./task-host.ts";
import { TaskNodes } from "./task-nodes.ts";

export interface TaskOptions {
  readonly id: string;
  readonly subTopology: SubTopology;
  /** The restored stores, in the sub-topology's order. */
  readonly stores: readonly Store[];
  readonly offsetMetadata: TaskOffsetMetadata;
}

/** Runs one sub-topology on one partition of each of its topics. All methods are synchronous. */
export class Task {
  readonly id: string;
  readonly subTopology: SubTopology;
  readonly stores: readonly Store[];
  readonly marks: TaskOffsetMetadata;
  /** The input queues, by full topic name. */
  readonly queues = new Map<string, RecordQueue>();
  readonly pipeline: Pipeline;
  readonly horizons: TaskHorizons;
  isCommitRequested = false;
  /** Whether the task needs a commit even if no offset has advanced, as after a punctuation. */
  mayHaveWritten = true;
  readonly #host: TaskHost;
  readonly #storesByName: ReadonlyMap<string, Store>;
  readonly #readyQueues = new Heap<RecordQueue>();
  readonly #finishRecord: (queue: RecordQueue) => void;
  readonly #closers: (() => void)[] = [];

  constructor(parent: TaskHost, { id, subTopology, stores, offsetMetadata }: TaskOptions) {
    const send: TaskHost["send"] = (record) => {
      this.mayHaveWritten = true;
      parent.send(record);
    };
    const host = { ...parent, send };
    this.id = id;
    this.subTopology = subTopology;
    this.stores = stores;
    this.marks = offsetMetadata;
    this.#host = host;
    this.#storesByName = new Map(stores.map((store) => [store.options.spec.name, store]));

    const stageByNode = stageNumbers(host.plan, subTopology.nodes);
    this.pipeline = new Pipeline(host, {
      stageCount: Math.max(0, ...stageByNode.values()) + 1,
      streamTime: Math.max(-1, ...offsetMetadata.partitionTimes.values()),
      stores,
    });
    this.horizons = new TaskHorizons(host, this.pipeline, offsetMetadata);
    this.#finishRecord = createRecordFinisher(this.pipeline.first);

    const nodes = new TaskNodes(host, this, stageByNode);
    for (const source of subTopology.sources) this.#addQueues(source, nodes.forwardOf(source));
    for (const store of stores) host.keyChecks?.checkRestored(store);
    host.metrics["task-created-total"] += 1;
  }

  /** The queue whose first record has the lowest timestamp. */
  get nextQueue(): RecordQueue | undefined {
    return this.#readyQueues.peek();
  }

  add(topic: string, records: readonly InputRecord[]): void {
    const queue = this.queues.get(topic)!;
    queue.add(records);
    if (queue.advance()) this.#readyQueues.push(queue);
  }

  /**
   * Starts to process the first record of a queue, and returns that queue. Returns undefined if
   * there is no record, or if the pipeline must first continue earlier work.
   */
  process(queue = this.nextQueue): RecordQueue | undefined {
    const { first, last, acceptsInput } = this.pipeline;
    if (queue === undefined || !acceptsInput) return undefined;

    this.#readyQueues.remove(queue);
    if (first !== last) queue.markInFlight();
    const record = queue.take();
    this.horizons.onRecord(record);
    first.streamTime = Math.max(first.streamTime, record.timestamp);
    this.#host.metrics["process-total"] += 1;
    queue.forward(record);
    this.#finishRecord(queue);
    first.endStep();

    if (queue.advance()) this.#readyQueues.push(queue);
    return queue;
  }

  close(): void {
    this.pipeline.isClosed = true;
    for (const close of this.#closers.splice(0)) {
      try {
        close();
      } catch (error) {
        this.#host.logger.warn(
          `streams: a processor of task ${this.id} failed to close: ${reasonOf(error)}` +
            this.#host.stackTraces.once(error),
        );
      }
    }
  }

  store(name: string): Store {
    return this.#storesByName.get(name) ?? this.#host.globalStores.get(name)!;
  }

  requestCommit(): void {
    this.isCommitRequested = true;
  }

  onClose(close: () => void): void {
    this.#closers.push(close);
  }

  #addQueues(source: SourceNode, forward: Process): void {
    const keepsInput = this.#host.settings.errorsDeadLetterQueueTopicName !== null;
    const errorHandler = new TaskErrorHandler(this.#host, this.id, (deadLetter) =>
      this.#skipWithDeadLetter(deadLetter),
    );
    for (const topic of source.topics) {
      const name = topicName(this.#host.settings.applicationId, source, topic);
      const sampleKey = this.#host.keyChecks?.samplerOf(name);
      const reader = new SourceReader({ source, topic, errorHandler, keepsInput, sampleKey });
      this.queues.set(
        name,
        new RecordQueue(reader, forward, this.marks.partitionTimes.get(name) ?? -1),
      );
    }
  }

  /** Sends the dead letter of a queue's first record, in the same commit that skips the record. */
  #skipWithDeadLetter(deadLetter: OutputRecord): void {
    const { first, last } = this.pipeline;
    const queue = this.queues.get(deadLetter.record!.origin!.topic)!;
    queue.markInFlight();
    first.route(last, (record: OutputRecord) => {
      this.#host.send(record);
      queue.inFlight.shift();
    })(deadLetter);
    first.endStep();
  }
}

/** Returns the work that follows each input record through the stages. */
function createRecordFinisher(stage: Stage): (queue: RecordQueue) => void {
  const runInNextStage = stage.next && stage.route(stage.next, createRecordFinisher(stage.next));
  return stage.agenda.ordered((queue) => {
    stage.punctuateByStreamTime();
    if (runInNextStage !== undefined) runInNextStage(queue);
    else if (queue.inFlight.length > 0) queue.inFlight.shift();
  });
}
