import type { Kafka } from "@naru/client";
import { clusterBehind, OutageLog } from "@naru/client/tools";
import { messageOf, waitAtMost, type Timer } from "@naru/runtime";
import { isRejection, RegistryError, reject } from "../registry-error.ts";
import { FencedWriter, type ComputeChange } from "./fenced-writer.ts";
import type { RegistryState } from "./registry-state.ts";
import { prepareTopic } from "./schemas-topic.ts";
import { TopicReader } from "./topic-reader.ts";

const READ_TIMEOUT_MS = 5_000;
const WRITE_TIMEOUT_MS = 30_000;
/** An idle instance must read tombstones before compaction removes them. */
const POLL_INTERVAL_MS = 1_000;
const QUEUED_WRITES_MAX = 1_000;

/** The registry's state in Kafka, with consistent reads and serialized writes. */
export class SchemaStore {
  readonly state: RegistryState;
  readonly #kafka: Kafka;
  readonly #topic: string;
  readonly #reader: TopicReader;
  readonly #writer: FencedWriter;
  readonly #outages: OutageLog;
  readonly #writes = new Set<AbortController>();
  #lastWrite: Promise<unknown> = Promise.resolve();
  #outage: RegistryError | undefined;
  #poll: Timer | undefined;
  #isClosed = false;

  /** Creates the topic if necessary, and replays it. */
  static async open(kafka: Kafka, topic: string): Promise<SchemaStore> {
    const offset = await prepareTopic(kafka, topic);
    const cluster = clusterBehind(kafka);
    const reader = new TopicReader(cluster, { topic, offset });
    await cluster.withRetries(`Reading ${topic}`, () => reader.catchUp());
    return new SchemaStore(kafka, topic, reader);
  }

  private constructor(kafka: Kafka, topic: string, reader: TopicReader) {
    this.state = reader.state;
    this.#kafka = kafka;
    this.#topic = topic;
    this.#reader = reader;
    this.#writer = new FencedWriter(kafka, topic, reader);
    this.#outages = new OutageLog(kafka.logger);
    this.#schedulePoll();
  }

  /** Replays the writes of other instances. Returns an error if the state may be outdated. */
  async refresh(): Promise<RegistryError | undefined> {
    if (this.#outage !== undefined) return this.#outage;
    let failure: string | undefined = `No response within ${READ_TIMEOUT_MS} ms.`;
    const reading = clusterBehind(this.#kafka)
      .withRetries("Fetch", () => this.#reader.catchUp(), { timeoutMs: READ_TIMEOUT_MS })
      .then(
        () => (failure = undefined),
        (error: unknown) => (failure = messageOf(error)),
      );
    await waitAtMost(this.#kafka.runtime.clock, READ_TIMEOUT_MS, reading);
    return failure === undefined ? undefined : this.#startOutage(failure);
  }

  /** Returns an error if the state was outdated, because it came from a former leader. */
  async confirm(): Promise<RegistryError | undefined> {
    const { revision } = this.state;
    if (await this.#reader.isLeaderCurrent()) return undefined;

    const outage = await this.refresh();
    if (outage !== undefined || this.state.revision === revision) return outage;

    const message = `The leader of topic ${this.#topic} has changed. Retry the request.`;
    return new RegistryError("STORE_FAILED", message);
  }

  /** Commits a change. A request that is rejected or changes nothing fences no other instance. */
  async change<Result>(computeChange: ComputeChange<Result>): Promise<Result> {
    const { revision, maxId } = this.state;
    const initialChange = computeChange();
    if (initialChange.records.length === 0) return initialChange.result;
    if (this.#writes.size >= QUEUED_WRITES_MAX)
      reject("TOO_MANY_REQUESTS", `${QUEUED_WRITES_MAX} writes are already queued. Retry later.`);

    const abort = new AbortController();
    const timer = this.#kafka.runtime.clock.schedule(WRITE_TIMEOUT_MS, () =>
      abort.abort(this.#timeoutError()),
    );
    const recomputeIfStale: ComputeChange<Result> = () =>
      this.state.revision === revision && this.state.maxId === maxId
        ? initialChange
        : computeChange();
    const writeResult = this.#lastWrite.then(() =>
      this.#writer.write(recomputeIfStale, abort.signal),
    );
    this.#lastWrite = writeResult.catch(() => undefined);
    this.#writes.add(abort);

    try {
      return await writeResult;
    } catch (cause) {
      if (isRejection(cause)) throw cause;
      throw new RegistryError(
        "STORE_FAILED",
        `Writing to ${this.#topic} failed: ${messageOf(cause)}`,
        { cause },
      );
    } finally {
      timer.cancel();
      this.#writes.delete(abort);
    }
  }

  /** Stops polling and fails pending writes. The caller closes the Kafka client. */
  close(): void {
    this.#isClosed = true;
    this.#poll?.cancel();
    for (const write of this.#writes)
      write.abort(new RegistryError("STORE_FAILED", "The registry is shutting down."));
  }

  #schedulePoll(): void {
    if (this.#isClosed) return;
    this.#poll = this.#kafka.runtime.clock.schedule(POLL_INTERVAL_MS, () => {
      void this.#reader
        .catchUp()
        .then(
          () => this.#endOutage(),
          () => this.refresh(),
        )
        .then(() => this.#schedulePoll());
    });
  }

  #startOutage(reason: string): RegistryError {
    const message = `The registry cannot read topic ${this.#topic}. ${reason}`;
    if (!this.#isClosed) this.#outages.failed(`Reading ${this.#topic}`, message);
    return (this.#outage = new RegistryError("STORE_FAILED", message));
  }

  #endOutage(): void {
    this.#outages.recovered(`Reading ${this.#topic}`);
    this.#outage = undefined;
  }

  #timeoutError(): RegistryError {
    return new RegistryError(
      "STORE_TIMED_OUT",
      `Writing to ${this.#topic} timed out after ${WRITE_TIMEOUT_MS} ms, and the outcome is unknown. ` +
        "Check that Kafka is available and has at least transaction.state.log.replication.factor brokers, then retry.",
    );
  }
}
