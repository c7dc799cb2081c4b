import type { Cluster as SharedCluster } from "../cluster/cluster.ts";
import { Producer as KafkaProducer } from "../producer/producer.ts";
import type { ProducerOptions } from "../producer/producer-options.ts";
import type { SendOptions, SendRecords } from "../producer/send-records.ts";
import type { Payload } from "../records/payload.ts";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { RecordMetadata } from "../records/record-metadata.ts";
import { sharedCluster, type Cluster } from "./cluster.ts";

/** @deprecated Use `HeadersInit`. */
export interface ProducerHeader {
  readonly key: string;
  readonly value: Payload | null;
}

interface FirstRecord extends Omit<ProducerRecord, "headers"> {
  readonly headers?: readonly ProducerHeader[] | undefined;
}

/** The options that still have their original name and meaning. */
const unchangedOptions = [
  "acks",
  "batchSize",
  "compressionType",
  "maxRequestSize",
  "bufferMemory",
  "maxBlockMs",
  "deliveryTimeoutMs",
  "requestTimeoutMs",
  "retries",
  "retryBackoffMs",
  "retryBackoffMaxMs",
] as const;

type FirstOptions = Pick<
  ProducerOptions,
  | (typeof unchangedOptions)[number]
  | "lingerMs"
  | "maxInFlightRequestsPerConnection"
  | "compressionLevel"
  | "metadataMaxAgeMs"
>;

/** The longest delay that a Node.js timer supports. */
const NO_TIMEOUT_MS = 2 ** 31 - 1;

class FirstProducer extends KafkaProducer {
  declare readonly send: SendRecords & ((record: FirstRecord) => Promise<RecordMetadata>);

  constructor(cluster: Cluster, options: FirstOptions = {}) {
    super(sharedCluster(cluster), currentOptions(options));
    const send = this.send as (record: unknown, options?: SendOptions) => Promise<unknown>;
    const refresh = metadataRefresh(sharedCluster(cluster), this, options.metadataMaxAgeMs);
    this.send = ((record: FirstRecord, sendOptions?: SendOptions) => {
      refresh?.();
      return send(withHeaderPairs(record), sendOptions);
    }) as FirstProducer["send"];
  }

  /** Waits until every record is delivered or has failed, unless `timeoutMs` is set. */
  override close({
    timeoutMs = NO_TIMEOUT_MS,
  }: { readonly timeoutMs?: number } = {}): Promise<void> {
    return super.close({ timeoutMs });
  }
}

/**
 * Sends records in batches. The records of one partition arrive once, in the order of their `send`
 * calls. Created by `kafka.producer()`.
 */
export interface Producer extends KafkaProducer {}

// `@deprecated` is on the constructor signature. On the constant, it would mark the interface too.
export const Producer: {
  /**
   * Creates a producer with the options and the record format of the first release.
   *
   * @deprecated Use `new Kafka(options).producer()`.
   */
  new (cluster: Cluster, options?: FirstOptions): FirstProducer;
} = FirstProducer;

function currentOptions(options: FirstOptions): ProducerOptions {
  const { acks = "all", retries, compressionType, compressionLevel, lingerMs = 5 } = options;
  // Retries must not reorder records. Without idempotence, that allows only one request in flight.
  const inFlightMax = acks === "all" && retries !== 0 ? 5 : 1;
  return {
    ...Object.fromEntries(unchangedOptions.map((name) => [name, options[name]])),
    lingerMs,
    maxInFlightRequestsPerConnection: Math.min(
      options.maxInFlightRequestsPerConnection ?? inFlightMax,
      inFlightMax,
    ),
    compressionGzipLevel: compressionType === "gzip" ? compressionLevel : undefined,
    compressionZstdLevel: compressionType === "zstd" ? compressionLevel : undefined,
  };
}

function withHeaderPairs(record: FirstRecord): unknown {
  const { headers } = record;
  if (!Array.isArray(headers) || Array.isArray(headers[0])) return record;
  return { ...record, headers: headers.map(({ key, value }: ProducerHeader) => [key, value]) };
}

/** Returns a function that refreshes the producer's metadata once it is older than `maxAgeMs`. */
function metadataRefresh(
  cluster: SharedCluster,
  producer: KafkaProducer,
  maxAgeMs: number | undefined,
): (() => void) | undefined {
  if (maxAgeMs === undefined) return undefined;
  const { clock } = cluster.runtime;
  let refreshedMs = clock.monotonicMs();
  return () => {
    if (clock.monotonicMs() - refreshedMs <= maxAgeMs) return;
    refreshedMs = clock.monotonicMs();
    cluster.refresh([...producer.followedTopics]).then(
      () => producer.metadataChanged(),
      // The producer continues with the metadata that it has.
      () => {},
    );
  };
}
