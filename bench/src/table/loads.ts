import { WireConnection } from "@naru/harness/wire/connection";
import { untilCoordinated } from "../load/coordinated.ts";
import { producerPerfTest } from "../load/producer-perf-test.ts";
import { rawLoad } from "../load/raw/raw-load.ts";
import {
  type BatchShape,
  commitRequests,
  fetchRequests,
  produceRequests,
} from "../load/raw/raw-requests.ts";
import type { WarmTools } from "../load/warm-tools.ts";
import { cpuSecondsOf } from "../measure/process-usage.ts";
import { type Load, TRIAL_MS } from "./load.ts";

const MB = 2 ** 20;

/** Shapes for 16 KiB batches, the default `batch.size` of Kafka's producer. */
export const SMALL_RECORDS: BatchShape = { recordCount: 148, recordBytes: 100 };
export const LARGE_RECORDS: BatchShape = { recordCount: 15, recordBytes: 1_024 };
export const ONE_RECORD: BatchShape = { recordCount: 1, recordBytes: 100 };

interface Concurrency {
  /** Default: 4. */
  readonly connections?: number;
  /** Requests in flight per connection. Default: 5, as in Kafka's producer. */
  readonly depth?: number;
}

export function rawProduce(
  name: string,
  options: Parameters<typeof produceRequests>[1] & Concurrency,
): Load {
  const { connections = 4, depth = 5, partitions = 1 } = options;
  return {
    name,
    partitions,
    // Write to every partition once, so that the new topic's files are open.
    prepare: ({ broker, topic }) =>
      rawLoad(broker, produceRequests(topic, options), {
        connections: 1,
        depth,
        count: partitions,
      }),
    run: ({ broker, topic, lengthScale }) =>
      rawLoad(broker, produceRequests(topic, options), {
        connections,
        depth,
        ms: lengthScale * TRIAL_MS,
      }),
  };
}

/** Returns a load that produces `writtenMb` MB, then repeatedly fetches the first `readMb` MB. */
export function rawFetch(
  name: string,
  options: BatchShape & { readonly writtenMb: number; readonly readMb: number },
): Load {
  const batchesPerMb = Math.ceil(MB / (options.recordCount * options.recordBytes));
  const offsets = Array.from(
    { length: options.readMb },
    (_, index) => index * batchesPerMb * options.recordCount,
  );
  const count = options.writtenMb * batchesPerMb;
  return {
    name,
    prepare: ({ broker, topic }) =>
      rawLoad(broker, produceRequests(topic, options), { connections: 1, depth: 20, count }),
    run: ({ broker, topic, lengthScale }) =>
      rawLoad(broker, fetchRequests(topic, offsets), {
        connections: 2,
        depth: 1,
        ms: lengthScale * TRIAL_MS,
      }),
  };
}

export function rawCommits(name: string, groupCount: number): Load {
  const groupIds = Array.from({ length: groupCount }, (_, index) => `group-${1_000 + index}`);
  return {
    name,
    async prepare({ broker }) {
      using connection = await WireConnection.open(broker);
      for (const groupId of groupIds) await untilCoordinated(connection, groupId);
    },
    run: ({ broker, topic, lengthScale }) =>
      rawLoad(broker, commitRequests(topic, groupIds), {
        connections: 20,
        depth: 1,
        ms: lengthScale * TRIAL_MS,
      }),
  };
}

/** Returns a load that runs kafka-producer-perf-test. */
export function toolProduce(
  name: string,
  tools: WarmTools,
  options: {
    readonly partitions: number;
    readonly records: number;
    readonly recordBytes: number;
    readonly producer: Readonly<Record<string, string>>;
  },
): Load {
  return {
    name,
    partitions: options.partitions,
    isLong: true,
    async run({ broker, topic, lengthScale }) {
      const records = Math.round(options.records * lengthScale ** 2);
      const beforeSeconds = cpuSecondsOf(tools.pid);
      const load = { ...options, topic, records };
      const { recordsPerSecond } = await producerPerfTest(broker, load, tools.run);
      return {
        count: records,
        bytes: records * options.recordBytes,
        seconds: records / recordsPerSecond,
        cpuSeconds: cpuSecondsOf(tools.pid) - beforeSeconds,
      };
    },
  };
}
