// A test fixture with a broker on one simulated machine and a client on another.
import type { ErrorName } from "@naru/protocol";
import {
  simulatedRuntime,
  type DiskCall,
  type SimulatedDisk,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import type { BrokerOptions } from "../src/server/broker-options.ts";
import type { Broker } from "../src/server/broker.ts";
import { startBroker } from "../src/server/start-broker.ts";
import { DATA_DIR, connect, machineOf } from "./crash-workload.ts";
import { loggerInto } from "./crash-guarantees.ts";
import { batchOf, type TopicPartition, type TestClient } from "./test-client.ts";

export interface BrokerFixture {
  readonly sim: SimulatedRuntime;
  readonly machine: SimulatedNode;
  readonly broker: Broker;
  readonly client: TestClient;
  readonly lines: string[];
  /** All simulation events so far: disk calls, network deliveries and event-loop iterations. */
  readonly trace: string[];
  readonly send: (
    topicPartition: TopicPartition,
    value: string,
    acks?: -1 | 1,
  ) => Promise<{ error: ErrorName; baseOffset: number }>;
  /** Starts a new broker process on the same disk, or on the given post-crash disk. */
  readonly restart: (disk?: SimulatedDisk) => Promise<BrokerFixture>;
}

/** Runs `script` against a new simulated broker, in virtual time. */
export function withSimulatedBroker(
  script: (fixture: BrokerFixture) => Promise<void>,
  options: {
    seed?: number;
    config?: NonNullable<BrokerOptions["config"]>;
    descriptorsMax?: number;
  } = {},
): Promise<void> {
  const trace: string[] = [];
  const sim = simulatedRuntime({ seed: options.seed ?? 1, onEvent: (event) => trace.push(event) });
  const machine = machineOf(sim, sim.node("broker").disk, "life 0");
  const config = options.config ?? {};
  return sim.run(
    startFixture({ ...options, sim, machine, trace, config, restartCount: 0 }).then(script),
  );
}

async function startFixture(parts: {
  sim: SimulatedRuntime;
  machine: SimulatedNode;
  trace: string[];
  config: NonNullable<BrokerOptions["config"]>;
  descriptorsMax?: number;
  restartCount: number;
}): Promise<BrokerFixture> {
  const { sim, machine, trace, config, restartCount, descriptorsMax = Infinity } = parts;
  Object.assign(machine.network, { descriptorsMax });
  const lines: string[] = [];
  const broker = await startBroker({
    runtime: machine,
    dataDir: DATA_DIR,
    host: machine.name,
    insecureListen: true,
    logger: loggerInto(lines),
    config,
  });
  const client = await connect(sim, broker);
  return {
    sim,
    machine,
    broker,
    client,
    lines,
    trace,
    send: (topicPartition, value, acks = -1) =>
      client.produce(topicPartition, batchOf([value], { timestamp: sim.clock.nowMs() }), acks),
    restart: (disk = machine.disk) => {
      const nextMachine = machineOf(sim, disk, `life ${restartCount + 1}`);
      return startFixture({ ...parts, machine: nextMachine, restartCount: restartCount + 1 });
    },
  };
}

/** Returns a predicate that matches one kind of disk call on the segments of a partition. */
export function matchesSegmentCall(
  name: string,
  kind: DiskCall["kind"],
): (call: DiskCall) => boolean {
  return (call) =>
    call.kind === kind && call.path.includes(`/${name}/`) && call.path.endsWith(".log");
}

/** Kills the broker, lets `change` modify its files, and restarts it without a reboot. */
export async function killAndRestart(
  fixture: BrokerFixture,
  change?: (disk: SimulatedDisk) => unknown,
): Promise<BrokerFixture> {
  const { disk } = fixture.machine.kill();
  await change?.(disk);
  return fixture.restart(disk);
}

/** Returns the values of a partition. */
export async function valuesOf(
  { client }: BrokerFixture,
  topicPartition: TopicPartition,
): Promise<string[]> {
  return [...(await client.fetchAll(topicPartition)).records.values()];
}

/** Writes three segments of three records to a new topic. Each value is its offset. */
export async function fillSegments(
  { client, send, sim }: BrokerFixture,
  topicPartition: TopicPartition,
  configs: Record<string, string> = {},
): Promise<void> {
  const smallSegments = { "segment.ms": "1000", "index.interval.bytes": "1" };
  await client.createTopic(topicPartition.topic, { configs: { ...smallSegments, ...configs } });
  for (let offset = 0; offset < 9; offset += 1) {
    await send(topicPartition, String(offset));
    if (offset % 3 === 2) await sim.clock.after(1_500);
  }
}
