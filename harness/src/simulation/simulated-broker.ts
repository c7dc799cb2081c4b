import { startBroker, type Broker, type BrokerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger, type Logger } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import { imitationOptions, type Imitation } from "./imitated-brokers.ts";

/** Host name of the broker's simulated machine. */
export const BROKER = "broker";
const PORT = 9092;

/** Starts Naru's broker on a simulated machine, with the data that is already on its disk. */
export function startBrokerOn(
  machine: SimulatedNode,
  config: BrokerOptions["config"] = {},
  imitation?: Imitation,
): Promise<Broker> {
  return startBroker({
    ...(imitation && imitationOptions(imitation)),
    runtime: machine,
    dataDir: "/data",
    host: BROKER,
    port: PORT,
    insecureListen: true,
    // Disables retention, because the simulated clock timestamps records in 1970.
    config: { "log.retention.ms": -1, "offsets.retention.minutes": 1_000_000, ...config },
  });
}

/** Creates a client on a simulated machine. */
export function clientOn(machine: SimulatedNode, logger: Logger = silentLogger): Kafka {
  const bootstrapServers = `${BROKER}:${PORT}`;
  const options = { runtime: machine, logger, requestTimeoutMs: 2_000 };
  return new Kafka({ ...options, bootstrapServers });
}

interface SimulatedBrokerOptions {
  readonly config?: BrokerOptions["config"];
  readonly imitation?: Imitation | undefined;
}

/** Runs a program in a new simulation, with a broker that has a topic "t". */
export async function withSimulatedBroker(
  numPartitions: number,
  program: (sim: SimulatedRuntime, kafka: Kafka) => Promise<void>,
  { config, imitation }: SimulatedBrokerOptions = {},
): Promise<void> {
  const sim = simulatedRuntime({ seed: 1 });
  const run = async (): Promise<void> => {
    await startBrokerOn(sim.node(BROKER), config, imitation);
    const kafka = clientOn(sim.node("client"));
    await kafka.admin().createTopic({ name: "t", numPartitions });
    await program(sim, kafka);
  };
  await sim.run(run());
}
