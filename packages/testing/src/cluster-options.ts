import type { TestSecurity } from "@naru/broker";
import type { Logger } from "@naru/runtime";

/** How a cluster of a test begins. */
export interface ClusterOptions {
  /** How many; their node ids are 1, 2, 3 ... Default: 3. */
  readonly brokers?: number | undefined;
  /** Racks that the brokers are divided among. */
  readonly racks?: readonly string[] | undefined;
  /** Kafka's own keys, for every broker and the controller. */
  readonly config?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** Users and permissions: clients must log in, as with `startBroker`. */
  readonly security?: TestSecurity | undefined;
  /** Keeps everything in real files below this folder, which cannot lose power. */
  readonly dataDir?: string | undefined;
  /** "virtual": an hour passes in milliseconds, by the cluster's methods and `run`. */
  readonly time?: "real" | "virtual" | undefined;
  /** Of a virtual cluster: one seed, one history. */
  readonly seed?: number | undefined;
  /**
   * Unsynced bytes reach a disk at this age (Linux: 30,000), so a power cut takes exactly the
   * younger ones. Default: chance decides which unsynced bytes are lost, which finds more faults.
   */
  readonly writeBackMs?: number | undefined;
  readonly logger?: Logger | undefined;
}

type Config = Readonly<Record<string, string | number | boolean>>;

/** The node id of the controller, which runs apart from the brokers. */
export const CONTROLLER_ID = 100;

/** Throws for an option that cannot be served, or would have no effect. */
export function checkOptions(options: ClusterOptions): void {
  const problem = wrongValue(options) ?? withoutEffect(options);
  if (problem !== undefined) throw new TypeError(problem);
}

function wrongValue({ brokers = 1, time = "real" }: ClusterOptions): string | undefined {
  if (!Number.isInteger(brokers) || brokers < 1 || brokers >= CONTROLLER_ID) {
    return `brokers: found ${brokers}, expected a whole number from 1 to ${CONTROLLER_ID - 1}.`;
  }
  if (["real", "virtual"].includes(time)) return undefined;
  return `time: found ${JSON.stringify(time)}, expected "real" or "virtual".`;
}

function withoutEffect({ time, seed, dataDir, writeBackMs }: ClusterOptions): string | undefined {
  if (time !== "virtual" && seed !== undefined) {
    return 'seed: a run in real time cannot be repeated. Add time: "virtual", or leave it out.';
  }
  if (dataDir === undefined) return undefined;
  if (time === "virtual") return "dataDir: a virtual cluster has simulated disks. Leave it out.";
  if (writeBackMs === undefined) return undefined;
  return "writeBackMs: real files cannot lose power. Leave out this or dataDir.";
}

/** Replicas and settings that fit this number of brokers. */
export function clusterConfig(brokers: number): Config {
  const replicas = Math.min(3, brokers);
  const inSync = replicas < 3 ? 1 : 2;
  return {
    "default.replication.factor": replicas,
    "min.insync.replicas": inSync,
    "offsets.topic.replication.factor": replicas,
    "offsets.topic.num.partitions": 5,
    "transaction.state.log.replication.factor": replicas,
    "transaction.state.log.min.isr": inSync,
    "transaction.state.log.num.partitions": 5,
    "group.initial.rebalance.delay.ms": 0,
  };
}

/** A test does not wait for nine seconds until a broker counts as dead. */
export const impatientConfig: Config = {
  "broker.heartbeat.interval.ms": 100,
  "broker.session.timeout.ms": 600,
  "replica.lag.time.max.ms": 1_000,
  "replica.fetch.wait.max.ms": 50,
  "replica.fetch.backoff.ms": 50,
};
