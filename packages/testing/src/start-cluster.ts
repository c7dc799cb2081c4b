import { startBroker, startController } from "@naru/broker";
import { withSuperuser } from "@naru/broker/tools";
import type { Broker, BrokerOptions, Controller } from "@naru/broker";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { silentLogger, type Clock } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { ClusterNode } from "./cluster-node.ts";
import {
  checkOptions,
  clusterConfig,
  CONTROLLER_ID,
  shortTimeoutConfig,
  type ClusterOptions,
} from "./cluster-options.ts";
import type { Cluster } from "./cluster.ts";
import { freePorts } from "./free-ports.ts";
import type { Machine, World } from "./machine.ts";
import { RealWorld } from "./real-world.ts";
import { FETCH_MAX_WAIT_MS, RequestInterceptor } from "./request-interceptor.ts";
import { RunningCluster, type ClusterParts } from "./running-cluster.ts";
import { checkKitOptions, TIMEOUT_MS } from "./test-session.ts";
import { VirtualTime } from "./virtual-time.ts";
import { VirtualWorld } from "./virtual-world.ts";

type Drive = <Result>(program: () => Promise<Result>) => Promise<Result>;

interface Environment {
  readonly world: World;
  readonly drive: Drive;
  readonly time: VirtualTime | undefined;
  /** The brokers' ports, followed by the controller's. Empty in virtual time. */
  readonly ports: readonly number[];
  readonly release: () => Promise<void>;
}

const DEFAULT_BROKER_COUNT = 3;
const BROKER_PORT = 9_092;
const CONTROLLER_PORT = 9_093;
const MEMORY_DIRECTORY = "/data";

/**
 * Starts brokers and a controller in this process and resolves when they are ready for clients.
 * Each node has its own port on localhost and, by default, an in-memory disk. Rejects with a
 * TypeError if options conflict.
 *
 * @example
 * ```ts
 * import { startCluster } from "naru/testing";
 *
 * await using cluster = await startCluster();
 * await cluster.createTopic("orders");
 * const leader = await cluster.leader("orders", 0);
 * await leader.kill();
 * await leader.start();
 * await cluster.until((state) => state.topic("orders").isInSync);
 * ```
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions(options);
  checkKitOptions("startCluster", options);
  const environment =
    options.time === "virtual" ? virtualEnvironment(options) : await realEnvironment(options);
  return environment.drive(() => start(environment, options));
}

async function start(environment: Environment, options: ClusterOptions): Promise<Cluster> {
  const { world, drive, time, ports } = environment;
  const {
    brokers: count = DEFAULT_BROKER_COUNT,
    racks = [],
    dataDir,
    logger = silentLogger,
  } = options;
  const isVirtual = time !== undefined;
  const security = withSuperuser(options.security, world.runtime.random);
  const { timeline, note } = timelineOf(world.runtime.clock);
  const interceptor = interceptorOf(options);
  const hooks: HookedBrokerOptions = { testHooks: interceptor };
  const controllerPort = ports[count] ?? CONTROLLER_PORT;
  const config = {
    ...clusterConfig(count),
    ...(isVirtual ? {} : shortTimeoutConfig),
    ...options.config,
  };
  const nodeOf = (
    id: number,
    name: string,
    port: number,
    program: (nodeOptions: BrokerOptions) => Promise<Broker | Controller>,
  ): ClusterNode =>
    new ClusterNode({
      id,
      port,
      drive,
      note,
      machine: world.machine(name),
      start: (machine) => {
        const directory = dataDir === undefined ? MEMORY_DIRECTORY : `${dataDir}/${name}`;
        return program({
          ...machineOptions(machine, { port, isVirtual }),
          dataDir: directory,
          logger,
          security,
        });
      },
    });
  const controller = nodeOf(CONTROLLER_ID, "controller", controllerPort, (nodeOptions) =>
    startController({ ...nodeOptions, config: { ...config, "node.id": CONTROLLER_ID } }),
  );
  const brokers = Array.from({ length: count }, (_, index) => {
    const id = index + 1;
    const rack = racks[index % racks.length];
    return nodeOf(id, `broker-${id}`, ports[index] ?? BROKER_PORT, (nodeOptions) =>
      startBroker({
        ...nodeOptions,
        ...hooks,
        config: {
          ...config,
          "node.id": id,
          "process.roles": "broker",
          "controller.quorum.bootstrap.servers": `${isVirtual ? "controller" : "127.0.0.1"}:${controllerPort}`,
          ...(rack === undefined ? {} : { "broker.rack": rack }),
        },
      }),
    );
  });
  const hostOf = ({ id }: ClusterNode): string => (isVirtual ? `broker-${id}` : "127.0.0.1");
  const { timeoutMs = TIMEOUT_MS[options.time ?? "real"] } = options;
  const parts = { brokers, controller, hostOf, timeline, note, security, interceptor, timeoutMs };
  return startNodes(new RunningCluster({ ...environment, ...parts }), options);
}

function timelineOf(clock: Clock): Pick<ClusterParts, "timeline" | "note"> {
  const startMs = clock.monotonicMs();
  const timeline: string[] = [];
  const note = (event: string): void => {
    const atMs = Math.round(clock.monotonicMs() - startMs);
    timeline.push(`${String(atMs).padStart(6)} ms  ${event}`);
  };
  return { timeline, note };
}

/** By default, a cluster limits the fetch wait only if that does not change what is fetched. */
function interceptorOf({ time, fetchMaxWaitMs }: ClusterOptions): RequestInterceptor {
  return new RequestInterceptor({
    fetchMaxWaitMs: (minBytes) =>
      fetchMaxWaitMs ?? (time === "virtual" || minBytes > 1 ? Infinity : FETCH_MAX_WAIT_MS),
  });
}

/** Starts all nodes. Closes the cluster if any of them fails to start. */
async function startNodes(cluster: RunningCluster, options: ClusterOptions): Promise<Cluster> {
  try {
    await cluster.controller.begin();
    const starts = cluster.brokers.map((each) => each.begin());
    await Promise.allSettled(starts);
    await Promise.all(starts);
    return Object.assign(cluster, await cluster.session.open(options, cluster.clientOptions()));
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

function machineOptions(
  machine: Machine,
  { port, isVirtual }: { readonly port: number; readonly isVirtual: boolean },
): BrokerOptions {
  const { runtime, name } = machine;
  return isVirtual ? { runtime, host: name, port, insecureListen: true } : { runtime, port };
}

async function realEnvironment({
  brokers = DEFAULT_BROKER_COUNT,
  dataDir,
  writeBackMs,
}: ClusterOptions): Promise<Environment> {
  const runtime = nodeRuntime();
  const reservation = await freePorts(runtime, brokers + 1);
  return {
    world: new RealWorld(runtime, { usesRealFiles: dataDir !== undefined, writeBackMs }),
    drive: (program) => program(),
    time: undefined,
    ports: reservation.ports,
    release: async () => {
      await reservation.release();
      await runtime.workers.close();
    },
  };
}

function virtualEnvironment({ seed = 1, writeBackMs }: ClusterOptions): Environment {
  const sim = simulatedRuntime({ seed, diskWriteBackMs: writeBackMs });
  const time = new VirtualTime(sim.clock);
  return {
    world: new VirtualWorld(sim),
    drive: (program) => time.run(program),
    time,
    ports: [],
    release: async () => {},
  };
}
