import type { TestSecurity } from "@naru/broker";
import { replicationFor, replicationSettings } from "@naru/broker/tools";
import type { Logger } from "@naru/runtime";
import type { TestKitOptions } from "./test-kit.ts";

/** Options for `startCluster`. */
export interface ClusterOptions extends TestKitOptions {
  /** Number of brokers. Node IDs start at 1. Default: 3. */
  readonly brokers?: number | undefined;
  /** Racks to distribute the brokers across. */
  readonly racks?: readonly string[] | undefined;
  /** Configuration with Kafka's keys, applied to every broker and the controller. */
  readonly config?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** Users and ACLs. Clients must authenticate, as with `startBroker`. */
  readonly security?: TestSecurity | undefined;
  /**
   * Stores data in real files under this directory. Power loss cannot be simulated on real files.
   */
  readonly dataDir?: string | undefined;
  /**
   * With "virtual", time advances only through the cluster's methods, such as `run`, and an hour
   * can pass in milliseconds.
   */
  readonly time?: "real" | "virtual" | undefined;
  /** Random seed of a virtual cluster. The same seed reproduces the same run. */
  readonly seed?: number | undefined;
  /**
   * Age at which unsynced data is written back to disk (30,000 on Linux), so that a power loss
   * discards exactly the newer data. By default, a random part of the unsynced data is lost, which
   * finds more bugs.
   */
  readonly writeBackMs?: number | undefined;
  readonly logger?: Logger | undefined;
}

type Config = Readonly<Record<string, string | number | boolean>>;

/** The node id of the controller, which is a separate node from the brokers. */
export const CONTROLLER_ID = 100;

/** Throws if an option is invalid or would have no effect. */
export function checkOptions(options: ClusterOptions): void {
  const problem = findInvalidValue(options) ?? findIneffectiveOption(options);
  if (problem !== undefined) throw new TypeError(problem);
}

function findInvalidValue({ brokers = 1, time = "real" }: ClusterOptions): string | undefined {
  if (!Number.isInteger(brokers) || brokers < 1 || brokers >= CONTROLLER_ID) {
    return `brokers: found ${brokers}, expected an integer from 1 to ${CONTROLLER_ID - 1}.`;
  }
  if (["real", "virtual"].includes(time)) return undefined;
  return `time: found ${JSON.stringify(time)}, expected "real" or "virtual".`;
}

function findIneffectiveOption(options: ClusterOptions): string | undefined {
  const { time, seed, dataDir, writeBackMs, schemaRegistry } = options;
  if (time === "virtual" && (schemaRegistry ?? options.schemaRegistryPort !== undefined)) {
    return "schemaRegistry: an HTTP server cannot run in virtual time. Omit schemaRegistry or time.";
  }
  if (time !== "virtual" && seed !== undefined) {
    return 'seed: a run in real time is not reproducible. Add time: "virtual", or omit seed.';
  }
  if (dataDir === undefined) return undefined;
  if (time === "virtual") return "dataDir: a virtual cluster uses simulated disks. Omit dataDir.";
  if (writeBackMs === undefined) return undefined;
  return "writeBackMs: power loss cannot be simulated on real files. Omit writeBackMs or dataDir.";
}

/** Returns replication settings for a cluster with this many brokers. */
export function clusterConfig(brokers: number): Config {
  return {
    ...Object.fromEntries(replicationSettings(replicationFor(brokers))),
    "offsets.topic.num.partitions": 5,
    "transaction.state.log.num.partitions": 5,
    "share.coordinator.state.topic.num.partitions": 5,
    "naru.share.groups.auto.enable": true,
    "group.initial.rebalance.delay.ms": 0,
  };
}

/** Short timeouts, so that a test need not wait nine seconds for a broker's session to expire. */
export const shortTimeoutConfig: Config = {
  "broker.heartbeat.interval.ms": 100,
  "broker.session.timeout.ms": 600,
  "replica.lag.time.max.ms": 1_000,
  "replica.fetch.wait.max.ms": 50,
  "replica.fetch.backoff.ms": 50,
};
