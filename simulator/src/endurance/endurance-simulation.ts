import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { liveBytes } from "@naru/harness/live-memory";
import { silentLogger, type Clock } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { SimulationOptions, SimulationResult } from "../cluster-simulation.ts";
import { Deployment } from "./deployment.ts";
import { programs } from "./programs.ts";

const HOUR_MS = 3_600_000;
/** Allows for compiled code, bounded statistics, and the varying size of the broker's logs. */
const GROWTH_BYTES_MAX = 3_000_000;

/** The broker's disk is in memory, so its logs and caches must stay small. */
const brokerConfig = {
  "log.roll.ms": HOUR_MS,
  "log.retention.ms": 2 * HOUR_MS,
  "log.cleaner.backoff.ms": 600_000,
  "log.cleaner.delete.retention.ms": HOUR_MS,
  "log.cleaner.min.cleanable.ratio": 0,
  "naru.hot.tail.bytes": 0,
  "naru.journal.bytes": 0,
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};

/** Empty fetches and heartbeats are most of a run's cost. No connection setting is changed. */
const longIntervals = {
  fetch: { fetchMaxWaitMs: 100_000 },
  session: { heartbeatIntervalMs: 100_000, sessionTimeoutMs: 300_000 },
};
const longBrokerIntervals = Object.fromEntries(
  ["group.consumer", "group.consumer.max", "group.share", "group.share.max"].flatMap((prefix) => [
    [`${prefix}.heartbeat.interval.ms`, longIntervals.session.heartbeatIntervalMs],
    [`${prefix}.session.timeout.ms`, longIntervals.session.sessionTimeoutMs],
  ]),
);

export interface EnduranceOptions extends SimulationOptions {
  /** Default: 48. */
  readonly hours?: number;
  /** Default: every kind of client. */
  readonly kinds?: readonly string[];
  readonly hasLongIntervals?: boolean;
}

export interface EnduranceResult extends SimulationResult {
  /** The number of requests that the gateways dropped. */
  readonly droppedCount: number;
}

/** Runs each kind of client without faults: busy and idle, directly and behind a gateway. */
export async function simulateEndurance(options: EnduranceOptions): Promise<EnduranceResult> {
  const { seed, hours = 48, kinds = Object.keys(programs), hasLongIntervals = false } = options;
  const sim = simulatedRuntime({ seed, isFast: true });
  const { bootstrapServers } = await sim.run(
    startBroker({
      runtime: sim.node("broker"),
      dataDir: "/data",
      host: "broker",
      insecureListen: true,
      logger: options.logger ?? silentLogger,
      config: { ...brokerConfig, ...(hasLongIntervals && longBrokerIntervals) },
    }),
  );

  const intervals = hasLongIntervals ? longIntervals : { fetch: {}, session: {} };
  const deployments = kinds.flatMap((kind) =>
    (["busy", "idle"] as const).flatMap((load) =>
      [false, true].map(
        (hasGateway) =>
          new Deployment(sim, { kind, load, hasGateway, intervals, bootstrapServers }),
      ),
    ),
  );

  const admin = new Kafka({ runtime: sim, bootstrapServers }).admin();
  const runs = deployments.map((each) => each.run(admin, hours * HOUR_MS));
  const [grownBytes] = await sim.run(
    Promise.all([memoryGrowth(sim.clock, hours * HOUR_MS), ...runs]),
  );

  const growth = `memory grew by ${grownBytes} bytes in the second half of the run`;
  options.report?.(growth);
  const findings = deployments.flatMap((each) => each.findings);
  return {
    findings: grownBytes > GROWTH_BYTES_MAX ? [...findings, growth] : findings,
    simulatedMs: sim.clock.monotonicMs(),
    droppedCount: deployments.reduce((sum, { gateway }) => sum + gateway.droppedCount, 0),
  };
}

async function memoryGrowth(clock: Clock, durationMs: number): Promise<number> {
  await clock.after(durationMs / 2);
  const halfwayBytes = liveBytes();
  await clock.after(durationMs / 2);
  return liveBytes() - halfwayBytes;
}
