import type { Disk, Random } from "@naru/runtime";
import {
  copyDirectory,
  corruptSegment,
  removeDirectory,
  removeJournal,
  restoreDirectory,
  truncateSegment,
} from "./disk-damage.ts";
import type { MembershipWatch } from "./membership-watch.ts";
import { BROKERS, CONTROLLER, isDiskFull, type SimulatedCluster } from "./simulated-cluster.ts";
import { CLIENTS, type WorkloadContext } from "./workloads/workload.ts";

/** The context that a fault receives. */
interface FaultContext {
  readonly cluster: SimulatedCluster;
  readonly random: Random;
  /** The brokers in random order. */
  readonly brokers: readonly [string, string, string];
  /** The target node: the first of `brokers`, or the controller. */
  readonly node: string;
  /** Resolves right after the next produce acknowledgement, or after a few seconds without one. */
  readonly acknowledgement: () => Promise<void>;
  /**
   * Registers a cleanup for the fault. Links are healed and stopped nodes restarted automatically.
   */
  readonly onHeal: (cleanup: () => void) => void;
}

const NODES = [CONTROLLER, ...BROKERS];
const PAUSE_MS_MAX = 6_000;
/** Some faults outlast the broker session timeout (9 s), and a few the replica lag limit (30 s). */
const FAULT_MS_MAX = [1_000, 15_000, 15_000, 50_000];
const RESTART_MS = 1_000;
const JUMP_MS_MAX = 7_200_000;
/** The size that a nearly full disk reports. The reserve is a tenth of it. */
const VOLUME_BYTES = 100_000_000;
const TOPIC_SEGMENT = /^\/data\/[a-z].*\.log$/;

/** Longer than a broker's timeout for a sync. */
const HANG_MS = 45_000;
/** Longer than the default of delete.retention.ms. */
const PAST_DELETE_RETENTION_MS = 90_000_000;
/** Enough for a segment to roll and for the cleaner to run. */
const CLEANING_MS = 25_000;
/** Longer than the broker session timeout. */
const FENCING_MS = 10_000;
/** Long enough for the ISR to shrink, and for its next evaluation. */
const REPLICATION_CUT_MS_MAX = 75_000;
/** How long after it ends a fault can still cause fencing. A hanging disk takes the longest. */
const FENCING_GRACE_MS = HANG_MS + FENCING_MS;
const SYNCED_FILES = [/./, /\.log$/, /numbers.*\.log$/, /naru-journal$|__cluster_metadata/];
const DAMAGED_LOGS = ["numbers-0", "numbers-1", "transfers-2", "prices-0", "__consumer_offsets-0"];

type Faults = Readonly<Record<string, (context: FaultContext) => void | Promise<void>>>;

/**
 * Faults that destroy data. Two in-sync replicas survive only one, so the next is injected only
 * after the broker has recovered.
 */
const dataLossFaults: Faults = {
  "disk replaced": ({ cluster, brokers: [target], onHeal }) => {
    cluster.replaceDisk(target);
    cluster.recordDamage(target);
    onHeal(startWithFullDisk(cluster, target));
  },
  "partition directory lost": (context) => damageAndRestart(context, removeDirectory),
  "segment shortened": (context) => damageAndRestart(context, truncateSegment),
  "segment corrupted": (context) => damageAndRestart(context, corruptSegment),
  "journal lost": (context) => damageAndRestart(context, removeJournal),
  "older copy restored": async (context) => {
    const { cluster, random, brokers } = context;
    cluster.kill(brokers[0]);
    const copy = copyDirectory(cluster.disk(brokers[0]));
    start(cluster, brokers[0]);
    await cluster.sim.clock.after(random.integer(2 * FENCING_MS));
    await damageAndRestart(context, (disk) => restoreDirectory(disk, copy));
  },
};

/** Faults during which every broker can still reach the controller, so none may be fenced. */
const nonFencingFaults: Faults = {
  "connections go silent": ({ cluster, node }) => {
    for (const other of NODES) cluster.sim.links.silence(other, node);
  },
  "replication path cut": async ({ cluster, random, brokers: [target, ...others] }) => {
    cluster.sim.links.partition([target], others.slice(random.integer(2)));
    await cluster.sim.clock.after(random.integer(REPLICATION_CUT_MS_MAX));
  },
};

const faults: Faults = {
  ...dataLossFaults,
  ...nonFencingFaults,
  "failed sync, then a restart without a reboot": ({ cluster, random, node, onHeal }) => {
    cluster.failNextSync(node, pick(random, SYNCED_FILES));
    onHeal(() => cluster.kill(node));
  },
  kill: ({ cluster, node }) => cluster.kill(node),
  "power cut": ({ cluster, node }) => cluster.losePower(node),
  "power cut of all": async ({ cluster, acknowledgement }) => {
    await acknowledgement();
    for (const name of NODES) cluster.losePower(name);
  },
  "clean stop": ({ cluster, node, onHeal }) => {
    // A failed shutdown is recorded in `cluster.failures`. A slow one is ended with a kill.
    cluster.stop(node).catch(() => {});
    onHeal(() => cluster.kill(node));
  },
  pause: ({ cluster, node, onHeal }) => {
    const machine = cluster.machine(node);
    machine.pause();
    onHeal(() => machine.resume());
  },
  "network cut": ({ cluster, node }) => {
    cluster.sim.links.partition(
      [node],
      [...NODES, ...CLIENTS].filter((name) => name !== node),
    );
  },
  "cut off from all but clients": ({ cluster, brokers: [target, ...others] }) => {
    cluster.sim.links.partition([target], [...others, CONTROLLER]);
  },
  "cut off from the other brokers, then a power cut": async ({
    cluster,
    random,
    brokers: [target, ...others],
  }) => {
    cluster.sim.links.partition([target], others);
    await cluster.sim.clock.after(random.integer(5_000));
    cluster.losePower(target);
  },
  "one way cut from": ({ cluster, node, brokers }) => cluster.sim.links.block(node, brokers[1]),
  "one way cut to": ({ cluster, node, brokers }) => cluster.sim.links.block(brokers[1], node),
  "connections reset": ({ cluster, node }) => {
    for (const other of [...NODES, ...CLIENTS]) cluster.sim.links.cut(other, node);
  },
  "slow disk": ({ cluster, random, node, onHeal }) =>
    onHeal(cluster.disk(node).slowBy(random.integer(3_000))),
  "hanging disk": ({ cluster, node, onHeal }) => onHeal(cluster.disk(node).slowBy(HANG_MS)),
  "full disk": ({ cluster, node, onHeal }) =>
    onHeal(cluster.disk(node).failAt(({ kind }) => kind === "append", "ENOSPC")),
  "disks at their reserve": ({ cluster, random, brokers, onHeal }) => {
    for (const name of brokers.slice(random.integer(brokers.length))) {
      const disk = cluster.disk(name);
      const usableBytes = random.integer(VOLUME_BYTES / 10);
      disk.space = () => ({ totalBytes: VOLUME_BYTES, usableBytes });
      onHeal(() => Reflect.deleteProperty(disk, "space"));
    }
  },
  "clock jump": ({ cluster, random, node, onHeal }) => {
    const { clock } = cluster.machine(node);
    const byMs = random.integer(2 * JUMP_MS_MAX) - JUMP_MS_MAX;
    clock.jumpWall(byMs);
    onHeal(() => clock.jumpWall(-byMs));
  },
  // The restarted broker lacks an acknowledged record that is above the new leader's high
  // watermark.
  "two killed in turn, the first comes back": async ({
    cluster,
    brokers: [target, other],
    acknowledgement,
    onHeal,
  }) => {
    cluster.kill(target);
    await acknowledgement();
    cluster.kill(other);
    onHeal(startWithFullDisk(cluster, target));
  },
  "away for days": async ({ cluster, brokers: [target] }) => {
    const { clock } = cluster.sim;
    cluster.kill(target);
    await clock.after(CLEANING_MS);
    clock.jumpWall(PAST_DELETE_RETENTION_MS);
    await clock.after(CLEANING_MS);
  },
};

/**
 * Stops a broker, damages its disk, and restarts it. Half of the time, it is the last leader of all
 * its partitions and restarts before the other brokers.
 */
async function damageAndRestart(
  { cluster, random, brokers: [target, ...others] }: FaultContext,
  change: (disk: Disk, log: string, random: Random) => Promise<void>,
): Promise<void> {
  const { clock } = cluster.sim;
  for (const name of random.integer(2) === 0 ? [...others, target] : [target]) {
    // A failed shutdown is recorded in `cluster.failures`.
    if (random.integer(2) === 0) cluster.stop(name).catch(() => {});
    else cluster.losePower(name);
    await clock.after(random.integer(2 * FENCING_MS));
    cluster.kill(name);
  }
  cluster.recordDamage(target);
  await change(cluster.disk(target), pick(random, DAMAGED_LOGS), random);
  start(cluster, target);
}

interface FaultInjectionOptions extends Pick<FaultContext, "acknowledgement"> {
  readonly durationMs: number;
  readonly membership?: Pick<MembershipWatch, "mayFenceUntilMs">;
}

/**
 * Injects random faults for `durationMs`, one or two at a time, and heals them after each round.
 */
export async function injectRandomFaults(
  { cluster, report, cancelsMoves, faults: faultFilter = /./ }: WorkloadContext,
  { durationMs, acknowledgement, membership = { mayFenceUntilMs: 0 } }: FaultInjectionOptions,
): Promise<void> {
  const { clock, links } = cluster.sim;
  const random = cluster.sim.random.fork("nemesis");
  const names = new Set(Object.keys(faults).filter((name) => faultFilter.test(name)));
  const cleanups: (() => void)[] = [];
  const baseContext = {
    cluster,
    random,
    acknowledgement: () => Promise.race([acknowledgement(), clock.after(PAUSE_MS_MAX)]),
    onHeal: (cleanup: () => void) => cleanups.push(cleanup),
  };
  const endMs = clock.monotonicMs() + durationMs;
  while (clock.monotonicMs() < endMs) {
    await clock.after(random.integer(PAUSE_MS_MAX));
    for (let count = 1 + random.integer(2); count > 0; count -= 1) {
      const mayDamage = cancelsMoves !== true && cluster.isRepaired;
      const allowed = [...names].filter((each) => mayDamage || !(each in dataLossFaults));
      if (allowed.length === 0) break;
      const name = pick(random, allowed);
      // Runs only once, because committed offsets expire after a week.
      if (name === "away for days") names.delete(name);
      const brokers = shuffledBrokers(random);
      const node = random.integer(NODES.length) === 0 ? CONTROLLER : brokers[0];
      report(`${name}: ${node} (${brokers.join()})`);
      if (!(name in nonFencingFaults)) membership.mayFenceUntilMs = Infinity;
      await faults[name]!({ ...baseContext, brokers, node });
      await clock.after(random.integer(pick(random, FAULT_MS_MAX)));
    }
    links.heal();
    for (const cleanup of cleanups.splice(0)) cleanup();
    // Staggers the restarts, as an operator or a supervisor would.
    for (const name of NODES.filter((each) => !cluster.isUp(each))) {
      await clock.after(random.integer(1_000));
      start(cluster, name);
    }
    membership.mayFenceUntilMs = Math.min(
      membership.mayFenceUntilMs,
      clock.monotonicMs() + FENCING_GRACE_MS,
    );
    report("healed");
  }
}

export function shuffledBrokers(random: Random): [string, string, string] {
  const remaining: string[] = [...BROKERS];
  const takeRandom = (): string => remaining.splice(random.integer(remaining.length), 1)[0]!;
  return [takeRandom(), takeRandom(), takeRandom()];
}

/**
 * Starts a node, and retries if its disk is full. Other failures are recorded in
 * `cluster.failures`.
 */
function start(cluster: SimulatedCluster, name: string): void {
  cluster.start(name).catch((error: unknown) => {
    if (isDiskFull(error)) cluster.sim.clock.schedule(RESTART_MS, () => start(cluster, name));
  });
}

/**
 * Starts a broker whose appends to topic segments fail. It fetches, but cannot catch up until the
 * returned function is called.
 */
function startWithFullDisk(cluster: SimulatedCluster, name: string): () => void {
  start(cluster, name);
  return cluster
    .disk(name)
    .failAt(({ kind, path }) => kind === "append" && TOPIC_SEGMENT.test(path), "ENOSPC");
}

/** Returns a random item of a list that is not empty. */
export function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[random.integer(items.length)]!;
}
