import type { Runtime } from "../runtime.ts";
import { SimulatedClock } from "./simulated-clock.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { SimulatedNetwork } from "./simulated-network.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { SimulatedRandom } from "./simulated-random.ts";
import { Trace } from "./trace.ts";

export interface SimulatedRuntimeOptions {
  /** One seed, one history. Print it first, so that a failure can be run again. */
  readonly seed: number | string;
  /** Wall time at the start. */
  readonly startMs?: number;
  /** How long syncs, unlinks and cold reads take: between none and this. */
  readonly diskLatencyMsMax?: number;
  readonly diskCapacityBytes?: number;
  /** The age at which unsynced bytes survive a crash; without it chance decides. */
  readonly diskWriteBackMs?: number | undefined;
  /** How long bytes travel: between none and this. */
  readonly networkLatencyMsMax?: number;
  /** For long runs of programs that use nothing but their runtime. `trace` stays empty. */
  readonly isFast?: boolean;
  /** Sees each event, to find the first one that differs between two runs. */
  readonly onEvent?: (event: string) => void;
}

/** A world that runs in one process on one seed. It is itself the machine named "localhost". */
export interface SimulatedRuntime extends Runtime {
  readonly clock: SimulatedClock;
  readonly disk: SimulatedDisk;
  readonly random: SimulatedRandom;
  /** All machines' network: partitions and cuts. */
  readonly links: SimulatedNetwork;
  readonly trace: Trace;
  /** A further machine, with a disk of its own, that others reach by its name. */
  node(name: string): SimulatedNode;
  /** Lets time pass until a promise, or a program, has settled; says so when it never will. */
  run<Result>(program: Promise<Result> | (() => Promise<Result>)): Promise<Result>;
}

/** The simulated outside world: `await sim.run(startSomething(sim))`. */
export function simulatedRuntime(options: SimulatedRuntimeOptions): SimulatedRuntime {
  const random = new SimulatedRandom(options.seed);
  const trace = new Trace(options.onEvent);
  const { isFast = false } = options;
  const traced = isFast ? {} : { trace };
  const { startMs, networkLatencyMsMax, diskCapacityBytes, diskLatencyMsMax = 5 } = options;
  const clock = new SimulatedClock({
    random,
    isFast,
    ...traced,
    ...(startMs === undefined ? {} : { startMs }),
  });
  const links = new SimulatedNetwork({
    clock,
    random: random.fork("network"),
    ...traced,
    ...(networkLatencyMsMax === undefined ? {} : { latencyMsMax: networkLatencyMsMax }),
  });
  const counts = new Map<string, number>();
  const node = (name: string): SimulatedNode => {
    // A machine that replaces another of its name must not draw the same ids.
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    const ownRandom = random.fork(`node ${name}${"'".repeat(count)}`);
    const disk = new SimulatedDisk({
      random: ownRandom.fork("disk"),
      clock,
      ...traced,
      latencyMsMax: diskLatencyMsMax,
      writeBackMs: options.diskWriteBackMs,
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
