import { TimeoutError } from "@naru/protocol";
import { scheduleExpiry, type Timer } from "@naru/runtime";
import { addressName } from "./address-name.ts";
import type { SampledCluster } from "./broker-sample.ts";
import type { AwaitedConnection, Connections } from "./connections.ts";
import type { CrossCheck } from "./cross-check.ts";
import type { MetadataUpdates } from "./metadata-updates.ts";

/** The interval of the cross-checks while a response is overdue. */
const TICK_MS = 2_000;
/** The interval of the cross-checks while the client is in use. */
const CHECK_INTERVAL_MS = 15_000;
/** The silence after which a broker is suspected. A controller fences it after 9 s by default. */
const SILENCE_MS = 5_000;

/** The part of `Cluster` that the watch uses. */
interface WatchedCluster extends SampledCluster {
  readonly crossCheck: CrossCheck;
  readonly updates: MetadataUpdates;
}

/**
 * Runs the cross-checks that no caller waits for. A stale broker returns no error and a vanished
 * one returns nothing, so neither causes a metadata refresh. The timer runs only while the client
 * sends requests to a cluster of several brokers.
 */
export class BrokerWatch {
  readonly #cluster: WatchedCluster;
  readonly #connections: Connections;
  #timer: Timer | undefined;
  /** The first tick checks, because the bootstrap server may be stale. */
  #checkedMs = Number.NEGATIVE_INFINITY;
  /** Whether a request was sent since the last tick. */
  #isUsed = false;
  #isClosed = false;

  constructor(cluster: WatchedCluster, connections: Connections) {
    this.#cluster = cluster;
    this.#connections = connections;
  }

  /** Called before each request of a producer, a consumer or an admin call. */
  onUse(): void {
    this.#isUsed = true;
    this.start();
  }

  /** Starts the timer if it is not running. */
  start(): void {
    if (this.#timer !== undefined || this.#isClosed) return;

    const { health, metadata, runtime } = this.#cluster;
    if (metadata.brokers.size + health.unlistedBrokers.size > 1)
      this.#timer = scheduleExpiry(runtime.clock, TICK_MS, () => this.#tick());
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #tick(): void {
    const awaited = this.#connections.awaited();
    const isUsed = this.#isUsed || awaited.length > 0;
    this.#isUsed = false;
    this.#timer = undefined;
    if (!isUsed) return;

    const nowMs = this.#cluster.runtime.clock.monotonicMs();
    const isSuspect = (each: AwaitedConnection): boolean =>
      each.overdueMs >= SILENCE_MS || this.#isLost(each);
    if (nowMs - this.#checkedMs >= CHECK_INTERVAL_MS || awaited.some(isSuspect)) {
      this.#checkedMs = nowMs;
      void this.#cluster.crossCheck.run().then(() => this.#abandonLostConnections());
    }

    this.start();
  }

  /** Neither sign is enough alone: a broker can be slow, and a stopping one still responds. */
  #isLost({ address, usedApis, silentMs, overdueMs }: AwaitedConnection): boolean {
    if (silentMs < SILENCE_MS) return false;

    const { health, metadata, updates } = this.#cluster;
    const name = addressName(address);
    const broker = [...health.unlistedBrokers.values()].find((each) => addressName(each) === name);
    if (broker === undefined) return false;
    if (!updates.followsAny(metadata.soleReplicaTopics(broker.nodeId))) return true;

    // No broker can take over a sole replica, and this one may still serve it. Closing the
    // connection could repeat a write, release the locks of a share session, or end a long poll.
    if (usedApis.has("Produce") || usedApis.has("ShareFetch")) return false;
    return !usedApis.has("Fetch") || overdueMs >= SILENCE_MS;
  }

  #abandonLostConnections(): void {
    for (const connection of this.#connections.awaited()) {
      if (!this.#isLost(connection)) continue;

      const broker = addressName(connection.address);
      const text =
        `${broker}: no response for ${Math.round(connection.silentMs)} ms, and the cluster no ` +
        "longer lists this broker. Closing the connection.";
      connection.abandon(new TimeoutError(text, { broker }));
    }
  }
}
