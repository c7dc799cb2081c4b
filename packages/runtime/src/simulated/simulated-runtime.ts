import type { Runtime } from "../runtime.ts";
import type { OpenFileRules } from "./open-files.ts";
import { SimulatedClock } from "./simulated-clock.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { SimulatedNetwork } from "./simulated-network.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { SimulatedRandom } from "./simulated-random.ts";
import { Trace } from "./trace.ts";

/** Options of `simulatedRuntime`. */
export interface SimulatedRuntimeOptions {
  /** Determines the whole run. Print it first, so that a failure can be reproduced. */
  readonly seed: number | string;
  /** The initial wall-clock time. */
  readonly startMs?: number;
  /** Maximum latency of syncs, unlinks and cold reads. Each takes a random time up to this. */
  readonly diskLatencyMsMax?: number;
  readonly diskCapacityBytes?: number;
  /** The age at which unsynced bytes survive a crash. By default, survival is random. */
  readonly diskWriteBackMs?: number | undefined;
  /** Applies the rules of Windows for open files to every disk. */
  readonly diskOpenFileRules?: OpenFileRules | undefined;
  /** Maximum one-way network latency. Each delivery takes a random time up to this. */
  readonly networkLatencyMsMax?: number;
  /** Speeds up long runs of programs that do no I/O outside the runtime. `trace` stays empty. */
  readonly isFast?: boolean;
  /** Called for each event. Use it to find where two runs diverge. */
  readonly onEvent?: (event: string) => void;
}

/** A deterministic simulation in one process. It is also the runtime of the machine "localhost". */
export interface SimulatedRuntime extends Runtime {
  readonly clock: SimulatedClock;
  readonly disk: SimulatedDisk;
  readonly random: SimulatedRandom;
  /** The network between all machines, for injecting partitions and resets. */
  readonly links: SimulatedNetwork;
  readonly trace: Trace;
  /** Creates another machine with its own disk, which others can reach by its name. */
  node(name: string): SimulatedNode;
  /** Advances time until a promise or async function settles. Rejects on a deadlock. */
  run<Result>(program: Promise<Result> | (() => Promise<Result>)): Promise<Result>;
}

/** Creates a simulated runtime. Use it as `await sim.run(startSomething(sim))`. */
export function simulatedRuntime(options: SimulatedRuntimeOptions): SimulatedRuntime {
  const random = new SimulatedRandom(options.seed);
  const trace = new Trace(options.onEvent);
  const { isFast = false } = options;
  const traceOption = isFast ? {} : { trace };
  const { startMs, networkLatencyMsMax, diskCapacityBytes, diskLatencyMsMax = 5 } = options;

  const clock = new SimulatedClock({
    random,
    isFast,
    ...traceOption,
    ...(startMs === undefined ? {} : { startMs }),
  });
  const links = new SimulatedNetwork({
    clock,
    random: random.fork("network"),
    ...traceOption,
    ...(networkLatencyMsMax === undefined ? {} : { latencyMsMax: networkLatencyMsMax }),
  });

  const nodeCountsByName = new Map<string, number>();
  const node = (name: string): SimulatedNode => {
    // A machine that replaces one with the same name must not generate the same ids.
    const count = nodeCountsByName.get(name) ?? 0;
    nodeCountsByName.set(name, count + 1);
    const ownRandom = random.fork(`node ${name}${"'".repeat(count)}`);
    const disk = new SimulatedDisk({
      random: ownRandom.fork("disk"),
      clock,
      ...traceOption,
      latencyMsMax: diskLatencyMsMax,
      writeBackMs: options.diskWriteBackMs,
      openFileRules: options.diskOpenFileRules,
      ...(diskCapacityBytes === undefined ? {} : { capacityBytes: diskCapacityBytes }),
    });
    return new SimulatedNode({ name, clock, network: links, disk, random: ownRandom });
  };

  const { crypto, disk, network, workers } = node("localhost");
  return {
    clock,
    crypto,
    disk,
    network,
    random,
    workers,
    links,
    trace,
    node,
    run: (program) => clock.run(typeof program === "function" ? program() : program),
  };
}
