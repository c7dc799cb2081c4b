import { topic, type Kafka } from "@naru/client";
import type { Random } from "@naru/runtime";
import { shuffledBrokers } from "../nemesis.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { stringSerdes } from "../streams/application.ts";
import type { Ledger } from "./ledger.ts";
import type { ProgressWatch } from "./progress-watch.ts";

/** The input of all readers. A key is `PARTITION WRITER`, and its values are 1, 2, 3 and so on. */
export const orders = topic("orders", stringSerdes);
/** The number of orders of each key. */
export const totals = topic("totals", stringSerdes);
/** Written in transactions. */
export const invoices = topic("invoices", stringSerdes);

/** The default of `session.timeout.ms`, and of the broker's settings for the newer group types. */
export const SESSION_TIMEOUT_MS = 45_000;

/** The state that all programs of a run share. */
export interface World {
  readonly cluster: SimulatedCluster;
  readonly ledger: Ledger;
  readonly progress: ProgressWatch;
  readonly metadataCrossCheck: boolean;
  readonly report: (line: string) => void;
}

/** One process of a program. */
export interface Process {
  readonly world: World;
  readonly program: string;
  readonly machine: string;
  readonly kafka: Kafka;
  readonly bootstrapServers: readonly string[];
  readonly random: Random;
  /** Resolves when the process must shut down cleanly. */
  readonly stopRequested: Promise<void>;
}

/** An application that must make progress on every partition. */
export interface Program {
  /** Also its group ID or transactional ID. */
  readonly name: string;
  readonly processCount: number;
  readonly isClassicGroup?: boolean;
  /** The session or transaction timeout that follows a crash. Undefined if it never restarts. */
  readonly crashTimeoutMs: number | undefined;
  /** Resolves after a clean shutdown. */
  run(process: Process): Promise<void>;
}

/** Creates a client with default timeouts. Any broker may be its first bootstrap server. */
export function connect(
  { cluster, metadataCrossCheck }: World,
  machine: string,
  random: Random,
): Pick<Process, "kafka" | "bootstrapServers"> {
  const bootstrapServers = shuffledBrokers(random).map((name) => `${name}:9092`);
  const kafka = cluster.kafka(machine, { bootstrapServers, metadataCrossCheck });
  return { kafka, bootstrapServers };
}
