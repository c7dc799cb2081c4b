import { startBroker, type Broker, type BrokerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger, type Logger } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";

/** Where clients find the broker: it runs on the machine of that name. */
export const BROKER = "broker";
const PORT = 9092;

/** Starts Naru's broker on a machine, with what its disk holds already. */
export function startBrokerOn(
  machine: SimulatedNode,
  config: BrokerOptions["config"] = {},
): Promise<Broker> {
  return startBroker({
    runtime: machine,
    dataDir: "/data",
    host: BROKER,
    port: PORT,
    insecureListen: true,
    // The clients' records are from 1970.
    config: { "log.retention.ms": -1, "offsets.retention.minutes": 1_000_000, ...config },
  });
}

/** A client on a machine of its own. */
export function clientOn(machine: SimulatedNode, logger: Logger = silentLogger): Kafka {
  const bootstrapServers = `${BROKER}:${PORT}`;
  const options = { runtime: machine, logger, requestTimeoutMs: 2_000 };
  return new Kafka({ ...options, bootstrapServers });
}

/** Runs a program in a world of its own, where a broker has a topic "t". */
export async function besideBroker(
  numPartitions: number,
  program: (sim: SimulatedRuntime, kafka: Kafka) => Promise<void>,
): Promise<void> {
  const sim = simulatedRuntime({ seed: 1 });
  const run = async (): Promise<void> => {
    await startBrokerOn(sim.node(BROKER));
    const kafka = clientOn(sim.node("client"));
    await kafka.admin().createTopic({ name: "t", numPartitions });
    await program(sim, kafka);
  };
  await sim.run(run());
}
