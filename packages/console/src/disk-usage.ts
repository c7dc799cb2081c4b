import type { Kafka } from "@naru/client";
import { waitAtMost } from "@naru/runtime";
import { errorResponse } from "./error-response.ts";

const CACHE_TTL_MS = 10_000;
/** Maximum time that a request waits for sizes. Later results appear in the page's next poll. */
const WAIT_MS = 300;

interface BrokerDisk {
  readonly bytes: number | null;
  readonly usableBytes: number | null;
  readonly failure: string | null;
  /** Replica sizes by partition name, such as `orders-3`. */
  readonly replicaBytes: ReadonlyMap<string, number>;
}

const UNKNOWN: BrokerDisk = {
  bytes: null,
  usableBytes: null,
  failure: null,
  replicaBytes: new Map(),
};

/** Caches the brokers' disk usage for one caller. It is fetched only while a page shows it. */
export class DiskUsage {
  readonly #kafka: Kafka;
  readonly #disks = new Map<number, BrokerDisk>();
  #freshUntilMs = -Infinity;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  of(nodeId: number): BrokerDisk {
    return this.#disks.get(nodeId) ?? UNKNOWN;
  }

  async update(nodeIds: Iterable<number>): Promise<void> {
    const { clock } = this.#kafka.runtime;
    if (clock.monotonicMs() < this.#freshUntilMs) return;
    this.#freshUntilMs = clock.monotonicMs() + CACHE_TTL_MS;
    const requests = Array.from(nodeIds, async (nodeId) => {
      const disk = await this.#fetch(nodeId).catch((error: unknown) => ({
        ...UNKNOWN,
        failure: errorResponse(error, "DESCRIBE on the cluster").message,
      }));
      this.#disks.set(nodeId, disk);
    });
    await waitAtMost(clock, WAIT_MS, Promise.all(requests));
  }

  async #fetch(nodeId: number): Promise<BrokerDisk> {
    const { logDirs } = (
      await this.#kafka.admin().describeLogDirs([nodeId], { timeoutMs: CACHE_TTL_MS })
    )[0]!;
    const replicas = logDirs.flatMap((directory) => directory.replicas);
    const usable = logDirs.flatMap(({ usableBytes }) => usableBytes ?? []);
    return {
      bytes: replicas.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
      // Report the fullest log directory, because it is the first to stop the broker.
      usableBytes: usable.length === 0 ? null : Math.min(...usable),
      failure: logDirs.find(({ error }) => error !== undefined)?.error?.message ?? null,
      replicaBytes: new Map(
        replicas
          .filter(({ isFuture }) => !isFuture)
          .map(({ topic, partition, sizeBytes }) => [`${topic}-${partition}`, sizeBytes]),
      ),
    };
  }
}
