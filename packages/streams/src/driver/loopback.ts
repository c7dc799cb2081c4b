import type { RecordHeaders, Topic } from "@naru/client";
import { silentLogger, StackTraces, toError } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import type { OfflineOptions } from "../bytes/offline-serde.ts";
import type { WaitingSteps } from "../state/steps.ts";
import { MemoryStorage } from "../state/storage.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import type { Store } from "../state/store.ts";
import { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { NO_HEADERS, type InputRecord, type OutputRecord } from "../stream-record.ts";
import { CallSlots } from "../task/call-slots.ts";
import { TaskErrorHandler } from "../task/error-handler.ts";
import { SourceReader } from "../task/source-reader.ts";
import { createStore, zeroMetrics, type TaskHost } from "../task/task-host.ts";
import { Task } from "../task/task.ts";
import { subTopologyOf, topicName } from "../topology/plan.ts";
import { bytesOrPlaceholder, deserializeOffline } from "./driver-serdes.ts";

/** A record in a topic of the test driver. */
export interface DriverRecord {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly timestamp: number;
  readonly headers: RecordHeaders;
  /** Set if the record is already deserialized. */
  readonly decoded?: InputRecord["decoded"];
}

/**
 * Runs a whole topology as one task with one partition per topic, like Java's test driver. It
 * commits after each record, and immediately processes records that it writes to its own input
 * topics.
 */
export class Loopback {
  readonly host: TaskHost;
  readonly task: Task;
  readonly stores = new Map<string, Store>();
  /** Unread output records, by topic. */
  readonly written = new Map<string, DriverRecord[]>();
  readonly #offline: OfflineOptions;
  readonly #pendingOutputs: OutputRecord[] = [];
  readonly #inputs = new Map<string, { readonly serdes: Topic; nextOffset: number }>();
  /** The work that waits for a `mapValuesAsync` call, oldest first. */
  readonly #pendingWork: WaitingSteps[] = [];
  #awaitedCall: Promise<void> | undefined;

  constructor(
    options: Pick<TaskHost, "plan" | "settings" | "nowMs" | "wrapSerde">,
    offline: OfflineOptions = {},
  ) {
    this.#offline = offline;

    const { plan, settings } = options;
    const send = (record: OutputRecord): void => void this.#pendingOutputs.push(record);
    this.host = {
      ...options,
      send,
      logger: silentLogger,
      stackTraces: new StackTraces(),
      metrics: zeroMetrics(),
      globalStores: new Map(),
      callSlots: new CallSlots(nodeRuntime().clock),
    };
    this.host.callSlots.retries.skipsBackoff = true;

    const offsetMetadata = new TaskOffsetMetadata();
    const open = (spec: StoreSpec): Store => {
      const store = createStore(this.host, {
        spec,
        marks: offsetMetadata,
        partition: 0,
        storage: new MemoryStorage(),
      });
      this.stores.set(spec.name, store);
      return store;
    };
    const all = plan.subTopologies();
    const globals = all.filter(({ isGlobal }) => isGlobal);
    for (const source of all.flatMap(({ sources }) => sources)) {
      for (const serdes of source.topics)
        this.#inputs.set(topicName(settings.applicationId, source, serdes), {
          serdes,
          nextOffset: 0,
        });
    }
    for (const spec of globals.flatMap(({ stores }) => stores))
      this.host.globalStores.set(spec.name, open(spec));
    const subTopology = subTopologyOf(
      0,
      [...plan.nodes.values()].filter((node) => !globals.some(({ nodes }) => nodes.includes(node))),
    );
    this.task = new Task(this.host, {
      id: "0_0",
      subTopology,
      stores: subTopology.stores.map(open),
      offsetMetadata,
    });
  }

  /** Processes a record and all records that result from it. */
  pipe(topic: string, record: DriverRecord): void {
    if (!this.#inputs.has(topic)) {
      throw new RangeError(
        `The topology does not read topic ${topic}. It reads ${[...this.#inputs.keys()].join(", ")}.`,
      );
    }
    this.settle(() => this.#feedInput(topic, record));
  }

  /** Runs `work` and processes all records that result from it, up to the first pending call. */
  settle(work: () => void): void {
    if (this.#pendingWork.push(this.#stepsOf(work)) === 1) this.#resume();
  }

  /** Completes the work that waits for calls. */
  async settled(): Promise<void> {
    const keepAlive = this.host.callSlots.clock.keepAlive();
    try {
      while (this.#pendingWork.length > 0) {
        await this.#awaitedCall;
        this.#resume();
      }
    } finally {
      keepAlive.cancel();
    }
  }

  /** Throws if results are incomplete, so that a test cannot pass by reading them too early. */
  checkSettled(): void {
    if (this.#awaitedCall === undefined) return;
    throw new Error("A mapValuesAsync call is in flight. Call 'await driver.settled()' first.");
  }

  recordsOf(topic: string): DriverRecord[] {
    this.checkSettled();
    return this.written.get(topic) ?? [];
  }

  /** Deserializes the key and value of a record with a topic's serdes. */
  decode(topic: Topic, record: DriverRecord): { key: unknown; value: unknown } {
    const read = (part: "key" | "value"): unknown => {
      const from = { topic: topic.name, headers: record.headers, isKey: part === "key" };
      return deserializeOffline(topic[part], record[part], from, this.#offline) ?? null;
    };

    return { key: read("key"), value: read("value") };
  }

  #resume(): void {
    this.#awaitedCall = undefined;
    try {
      while (this.#pendingWork.length > 0 && this.#awaitedCall === undefined) {
        const step = this.#pendingWork[0]!.next();
        if (step.done === true) this.#pendingWork.shift();
        else this.#awaitedCall = step.value ?? undefined;
      }
    } catch (error) {
      this.#pendingWork.length = 0;
      // The pending records include the failure's dead letter.
      for (const output of this.#pendingOutputs.splice(0)) this.#storeOutput(output);
      throw error;
    }
  }

  *#stepsOf(work: () => void): WaitingSteps {
    work();
    yield* this.#flush();
    while (this.task.process() !== undefined) {
      yield* this.#flush();
      this.host.metrics["commit-total"] += 1;
    }
  }

  *#flush(): WaitingSteps {
    yield* this.task.pipeline.flush({ awaitsCalls: true });
    for (const output of this.#pendingOutputs.splice(0))
      this.#feedInput(output.topic, this.#storeOutput(output));
  }

  #storeOutput({
    topic,
    key,
    value,
    timestamp = this.host.nowMs(),
    headers = NO_HEADERS,
    record,
  }: OutputRecord): DriverRecord {
    const driverRecord = {
      key: bytesOrPlaceholder(key, record?.key),
      value: bytesOrPlaceholder(value, record?.value),
      timestamp,
      headers,
    };
    this.written.set(topic, this.recordsOf(topic));
    this.recordsOf(topic).push(driverRecord);
    return driverRecord;
  }

  #feedInput(topic: string, record: DriverRecord): void {
    const target = this.#inputs.get(topic);
    if (target === undefined) return;

    const decoded =
      record.decoded ?? this.#decodeOrError({ ...target.serdes, name: topic }, record);
    const input = { ...record, topic, partition: 0, offset: target.nextOffset++, decoded };
    if (this.task.queues.has(topic)) return this.task.add(topic, [input]);
    const [name, source] = [...this.host.plan.restoredFrom].find(
      ([, { topics }]) => topics[0]!.name === topic,
    )!;
    const errorHandler = new TaskErrorHandler(this.host, "global");
    new SourceReader({ source, topic: source.topics[0]!, errorHandler }).restore(
      this.stores.get(name)!,
      input,
    );
  }

  #decodeOrError(topic: Topic, record: DriverRecord): NonNullable<InputRecord["decoded"]> {
    try {
      return this.decode(topic, record);
    } catch (error) {
      return { error: toError(error) };
    }
  }
}
