import type { Random } from "@naru/runtime";
import { BROKERS, CONTROLLER, type SimulatedCluster } from "../simulated-cluster.ts";

/** A freeze can be shorter than the broker session timeout, or longer than a client's session. */
const FREEZE_MS_MAX = 90_000;

interface FaultContext {
  readonly cluster: SimulatedCluster;
  readonly random: Random;
  readonly broker: string;
  readonly durationMs: number;
  readonly report: (line: string) => void;
}

/** Faults of one broker that reset no connection. Each resolves when it has been healed. */
export const brokerFaults = {
  async "frozen broker"({ cluster, random, broker, durationMs, report }) {
    const { clock, links } = cluster.sim;
    const freezeMs = random.integer(FREEZE_MS_MAX);

    cluster.machine(broker).pause();
    await clock.after(freezeMs);

    report(`${broker} thaws, cut off from all but clients`);
    isolate(cluster, broker);
    cluster.machine(broker).resume();
    await clock.after(durationMs - freezeMs);

    links.heal();
  },

  async "isolated broker"({ cluster, broker, durationMs }) {
    isolate(cluster, broker);
    await cluster.sim.clock.after(durationMs);
    cluster.sim.links.heal();
  },

  async "vanished host"({ cluster, broker, durationMs }) {
    cluster.losePower(broker);
    await cluster.sim.clock.after(durationMs);
    await cluster.start(broker);
  },

  async "hanging disk"({ cluster, broker, durationMs }) {
    const heal = cluster.disk(broker).hang();
    await cluster.sim.clock.after(durationMs);
    heal();
  },
} as const satisfies Record<string, (context: FaultContext) => Promise<void>>;

export type BrokerFault = keyof typeof brokerFaults;

function isolate(cluster: SimulatedCluster, broker: string): void {
  const peers = [CONTROLLER, ...BROKERS].filter((name) => name !== broker);
  cluster.sim.links.partition([broker], peers);
}
