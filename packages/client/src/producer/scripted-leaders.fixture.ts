// Shared by the producer tests: scripted leaders that respond to Produce, and validate the sequence
// numbers of idempotent producers as Kafka does.
import { apis, codeOf, RecordBatch, readRecords, type ErrorName } from "@naru/protocol";
import {
  decodeProduceRequest,
  encodeProduceResponse,
  type ProduceRequest,
  type ProduceResponseDraft,
  type ProduceResponsePartitionProduceResponseDraft as PartitionDraft,
} from "@naru/protocol/messages/produce";
import {
  script,
  ScriptedCluster,
  TOPIC_ID,
  type ScriptedClusterOptions,
} from "../scripted-broker.fixture.ts";

export interface Arrived {
  readonly partition: number;
  readonly values: string[];
}

/**
 * The fault to inject into a request: an error code, "hang-up" (disconnect before writing), "lost"
 * (disconnect after writing), "unreplicated" (an error after writing), or "silent" (no write and
 * no response).
 */
export type Fault = ErrorName | "hang-up" | "lost" | "unreplicated" | "silent";

/** Number of recent batches per producer in which a leader detects duplicates. */
const DUPLICATE_WINDOW = 5;

/** A leader's state for one producer. */
interface KnownProducer {
  epoch: number;
  /** Oldest first. */
  readonly batches: {
    readonly baseSequence: number;
    readonly last: number;
    readonly offset: number;
  }[];
}

/** Handles Produce, records the requests, and injects the faults in `errors`, one per request. */
export class ScriptedLeaders {
  /** All requests, including failed ones. */
  readonly requests: Arrived[][] = [];
  /** All batches, as in "1/0#5 a b": producer id, epoch, base sequence and values. */
  readonly batches: string[] = [];
  /** The arrival time of each request. */
  readonly arrivalsMs: number[] = [];
  readonly errors: Fault[] = [];
  /** Overrides fields of every response. */
  responseFields: Partial<ProduceResponseDraft> = {};
  /** Overrides fields of every partition response. */
  partitionFields: Partial<PartitionDraft> = {};
  /** The records of each partition's log. */
  readonly written = new Map<number, string[]>();
  /** The headers of the last written record. */
  headers: [string, string][] = [];
  readonly #producers = new Map<string, KnownProducer>();
  delayMs = 0;
  /** Like `delayMs`, but requests are processed one at a time. */
  serviceMs = 0;
  #freeAtMs = 0;
  /** The topic's `max.message.bytes`. */
  batchBytesMax = 1_048_588;

  constructor(cluster: ScriptedCluster) {
    cluster.on(
      apis.Produce,
      script(decodeProduceRequest, encodeProduceResponse, (request) => {
        const fault = this.errors.shift() ?? "NONE";
        this.requests.push(arrivedIn(request));
        this.batches.push(...batchesIn(request));
        this.arrivalsMs.push(cluster.nowMs);
        if (fault === "hang-up" || fault === "silent") return fault;
        if (fault === "unreplicated") {
          this.#response(request, "NONE");
          return this.#response(request, "NOT_ENOUGH_REPLICAS_AFTER_APPEND");
        }
        const response = this.#response(request, fault === "lost" ? "NONE" : fault);
        if (fault === "lost") return "hang-up";
        if (request.acks === 0) return "silent";
        this.#freeAtMs = Math.max(this.#freeAtMs, cluster.nowMs) + this.serviceMs;
        const delayMs = this.delayMs + (this.#freeAtMs - cluster.nowMs);
        return delayMs === 0 ? response : cluster.sim.clock.after(delayMs).then(() => response);
      }),
    );
  }

  /** The values of all requests in arrival order, including retries. */
  get values(): string[] {
    return this.requests.flat().flatMap(({ values }) => values);
  }

  /** Drops all producer state, as if retention had deleted their last records. */
  forgetProducers(): void {
    this.#producers.clear();
  }

  #response({ topicData }: ProduceRequest, fault: ErrorName): ProduceResponseDraft {
    const partitionResponses = topicData.flatMap(({ partitionData }) =>
      partitionData.map(({ index, records }) => {
        const batch = RecordBatch.at(records!);
        const { error, offset } =
          fault === "NONE" ? this.#append(index, batch) : { error: fault, offset: -1 };
        const fields = { index, errorCode: codeOf(error), baseOffset: offset, logStartOffset: 0 };
        return { ...fields, ...this.partitionFields };
      }),
    );
    // Sets both the name and the id, because the request may use either.
    const name = topicData[0]?.name ?? "";
    return { responses: [{ name, topicId: TOPIC_ID, partitionResponses }], ...this.responseFields };
  }

  #append(partition: number, batch: RecordBatch): { error: ErrorName; offset: number } {
    if (batch.lengthBytes > this.batchBytesMax) return { error: "MESSAGE_TOO_LARGE", offset: -1 };
    const log = this.written.get(partition) ?? [];
    this.written.set(partition, log);
    const producer = this.#producer(partition, batch);
    const verdict = producer === undefined ? "new" : check(producer, batch);
    if (typeof verdict === "number") return { error: "NONE", offset: verdict };
    if (verdict !== "new") return { error: verdict, offset: -1 };
    const offset = log.length;
    const records = readRecords(batch);
    log.push(...records.map(({ value }) => String(value)));
    const headers = records.at(-1)?.headers ?? [];
    this.headers = headers.map(({ key, value }) => [key, Buffer.from(value ?? []).toString()]);
    producer?.batches.push({ baseSequence: batch.baseSequence, last: batch.lastSequence, offset });
    return { error: "NONE", offset };
  }

  #producer(partition: number, batch: RecordBatch): KnownProducer | undefined {
    if (!batch.hasProducerId) return undefined;
    const key = `${partition} ${batch.producerId}`;
    const known = this.#producers.get(key) ?? { epoch: batch.producerEpoch, batches: [] };
    this.#producers.set(key, known);
    return known;
  }
}

/**
 * Validates a batch's epoch and sequence. Returns an error, the offset of a duplicate, or "new".
 */
function check(producer: KnownProducer, batch: RecordBatch): ErrorName | number | "new" {
  if (batch.producerEpoch < producer.epoch) return "INVALID_PRODUCER_EPOCH";
  if (batch.producerEpoch > producer.epoch) producer.batches.length = 0;
  producer.epoch = batch.producerEpoch;
  const lately = producer.batches.slice(-DUPLICATE_WINDOW);
  const again = lately.find(
    ({ baseSequence, last }) => baseSequence === batch.baseSequence && last === batch.lastSequence,
  );
  if (again !== undefined) return again.offset;
  const expected = (producer.batches.at(-1)?.last ?? -1) + 1;
  return batch.baseSequence === expected ? "new" : "OUT_OF_ORDER_SEQUENCE_NUMBER";
}

function arrivedIn({ topicData }: ProduceRequest): Arrived[] {
  return topicData.flatMap(({ partitionData }) =>
    partitionData.map(({ index, records }) => ({
      partition: index,
      values: readRecords(RecordBatch.at(records!)).map(({ value }) => String(value)),
    })),
  );
}

function batchesIn({ topicData }: ProduceRequest): string[] {
  return topicData.flatMap(({ partitionData }) =>
    partitionData.map(({ records }) => {
      const batch = RecordBatch.at(records!);
      const values = readRecords(batch).map(({ value }) => String(value));
      return `${batch.producerId}/${batch.producerEpoch}#${batch.baseSequence} ${values.join(" ")}`;
    }),
  );
}

/** Starts a scripted cluster with a topic "t" whose partitions have these leaders. */
export async function startLeaders(
  leaders: number[] = [1],
  options: ScriptedClusterOptions = {},
): Promise<[ScriptedCluster, ScriptedLeaders]> {
  const cluster = await ScriptedCluster.start(options);
  cluster.topics.set("t", { leaders });
  return [cluster, new ScriptedLeaders(cluster)];
}

export function sampleValues(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `v${index}`);
}
