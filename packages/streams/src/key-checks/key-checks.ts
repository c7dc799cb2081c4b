import { advise } from "@naru/runtime";
import { bufferOf, bytesOf, partitionOf } from "../bytes/bytes.ts";
import type { Row } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import { firstRows } from "../state/write-layer.ts";
import { StreamsError } from "../streams-error.ts";
import type { KeyChecker, KeySampler, TaskHost } from "../task/task-host.ts";
import { parentsOf, storesOf } from "../topology/plan.ts";
import { joinPartitionings, type JoinPartitioning, type SampledKey } from "./join-partitioning.ts";

/** The number of rows that are checked at the start of a store. */
const ROW_SAMPLE_COUNT = 40;
/** The number of consecutive records of a partition that are checked at a start. */
export const RECORD_SAMPLE_COUNT = 100;
/** After those, one in this many records or queries is checked. */
const SAMPLE_INTERVAL = 1_000;

/**
 * Samples the keys of an instance, and warns once about each topic or store that lookups miss.
 * Throws NOT_CO_PARTITIONED if a join misses a large share of a topic's keys.
 */
export class KeyChecks implements KeyChecker {
  /** The source topics whose partitioning a join depends on. */
  readonly joinedTopics: ReadonlySet<string>;
  readonly #host: TaskHost;
  readonly #partitionCountOf: (topic: string) => number;
  readonly #joins: readonly JoinPartitioning[];
  readonly #reported = new Set<string>();
  readonly #missCounts = new WeakMap<Store, number>();

  constructor(host: TaskHost, partitionCountOf: (topic: string) => number) {
    this.#host = host;
    this.#partitionCountOf = partitionCountOf;
    this.#joins = joinPartitionings(host);
    this.joinedTopics = new Set(this.#joins.flatMap(({ sourceTopics }) => sourceTopics));
    host.metrics["key-mismatch-total"] = 0;
  }

  /** Returns undefined if no join depends on the topic's partitioning. */
  samplerOf(topic: string): KeySampler | undefined {
    if (!this.joinedTopics.has(topic)) return undefined;

    let count = 0;
    return (input, key) => {
      count += 1;
      if (count > RECORD_SAMPLE_COUNT && count % SAMPLE_INTERVAL !== 0) return;
      if (key === null || input.value === null) return;

      this.add({ topic, partition: input.partition, key, bytes: bytesOf(input.key!) });
      this.checkJoins();
    };
  }

  /** Adds a key to the samples of its topic's joins. */
  add(sample: SampledKey): void {
    for (const join of this.#joins)
      if (join.sourceTopics.includes(sample.topic))
        ignoringErrors(() => join.add(sample, this.#partitionCountOf(sample.topic)));
  }

  checkJoins(): void {
    for (const { topic, description, isFatal } of this.#joins.flatMap((join) => [
      ...join.mismatches(),
    ])) {
      if (isFatal)
        throw new StreamsError(
          "NOT_CO_PARTITIONED",
          `A join misses records of topic ${topic}. ${description} If the join does not need those ` +
            "records, as when each row is written to every partition or a filter removes them, " +
            `set copartitionCheckExclude: ["${topic}"].`,
        );
      this.#report(`a join can miss records of topic ${topic}`, description);
    }
  }

  /** Checks the rows with which a task starts, because a table may get no further records. */
  checkRestored(store: Store): void {
    const { spec, partition } = store.options;
    const topic = this.#sourceTopicOf(store);

    ignoringErrors(() => {
      for (const row of sampleOf(store)) {
        const key = store.keyOf(row.key);
        if (store.rowKey(key) !== row.key)
          return this.#report(
            `lookups miss rows of store ${spec.name}`,
            "A stored key now serializes to other bytes, as happens when its schema or serde " +
              "changes. Restore the earlier one, or run 'naru streams reset'.",
          );
        if (topic !== undefined) this.add({ topic, partition, key });
      }
    });
    this.checkJoins();
  }

  /** Checks the local partitions of a store after a query has found no row in them. */
  checkQueried(stores: readonly Store[], partitionCount: number): void {
    // A query reads all local partitions, so it can only miss a row on another instance.
    if (stores.length >= partitionCount) return;

    for (const store of stores) {
      const count = (this.#missCounts.get(store) ?? 0) + 1;
      this.#missCounts.set(store, count);
      // The first queries may precede the first rows.
      if (Number.isInteger(Math.log2(count)) || count % SAMPLE_INTERVAL === 0)
        ignoringErrors(() => this.#checkQueryRouting(store, partitionCount));
    }
  }

  #checkQueryRouting(store: Store, partitionCount: number): void {
    const { spec, partition } = store.options;
    const expected = sampleOf(store)
      .map(({ key }) => partitionOf(bufferOf(key), partitionCount))
      .find((each) => each !== partition);
    if (expected === undefined) return;

    this.#report(
      `queries by key can miss rows of store ${spec.name} on other instances`,
      `A key in partition ${partition} is looked up in partition ${expected}. The input was ` +
        "written with another key schema, partition count or partitioner, such as librdkafka's " +
        "default. Query every instance, or put .repartition() before the store and run " +
        "'naru streams reset'.",
    );
  }

  /** Returns the source topic whose records are written directly to a store. */
  #sourceTopicOf({ options: { spec } }: Store): string | undefined {
    const { nodes } = this.#host.plan;
    const storeNodes = [...nodes.values()].filter((node) => storesOf(node).includes(spec));
    const parent = nodes.get(storeNodes.flatMap(parentsOf)[0]!);

    const isOneTopic =
      parent?.kind === "source" && !parent.isInternal && parent.topics.length === 1;
    return isOneTopic ? parent.topics[0]!.name : undefined;
  }

  #report(problem: string, details: string): void {
    if (this.#reported.has(problem)) return;

    this.#host.metrics["key-mismatch-total"] = this.#reported.add(problem).size;
    advise(this.#host, "NARU_STREAMS_KEY_MISMATCH", `streams: ${problem}. ${details}`);
  }
}

/** Returns the first rows of a table. The keys of a processor's store need not be record keys. */
function sampleOf(store: Store): Row[] {
  const isTable = store.listener !== undefined && store.options.spec.shape.kind === "keyValue";
  return isTable ? firstRows(store.scan({ from: "" }), ROW_SAMPLE_COUNT) : [];
}

function ignoringErrors(check: () => void): void {
  try {
    check();
  } catch {
    // A check must not stop a task. Processing reports a failing serde, partitioner or store.
  }
}
