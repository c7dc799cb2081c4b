import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { until } from "@naru/harness/waiting";
import { apacheKafka } from "./apache-kafka.ts";
import type { Contestant, MeasuredBroker, StartOptions } from "./measured-broker.ts";

const START_LIMIT_MS = 180_000;

export interface ThreeBrokers {
  readonly name: string;
  /** Brokers 1, 2 and 3, followed by Naru's controller. Kafka's controller runs in node 1. */
  readonly processes: readonly MeasuredBroker[];
  readonly kafka: Kafka;
  /** Restarts broker 3 after it was killed. */
  restartThird(): Promise<void>;
}

/** Starts a cluster with replication factor 3, `min.insync.replicas=2` and otherwise defaults. */
export async function startThreeBrokers(contestant: Contestant): Promise<ThreeBrokers> {
  const startOptions = await startOptionsOf(contestant);
  const processes = await Promise.all(startOptions.map((options) => contestant.spawn(options)));
  const kafka = new Kafka({ bootstrapServers: processes[0]!.bootstrap, logger: silentLogger });
  const untilThree = (): Promise<unknown> =>
    until(
      "three brokers",
      START_LIMIT_MS,
      async () => (await kafka.admin().describeCluster()).nodes[2],
    );
  await untilThree();
  const restartThird = async (): Promise<void> => {
    processes[2] = await contestant.spawn(startOptions[2]);
    await untilThree();
  };
  return { name: contestant.name, processes, kafka, restartThird };
}

async function startOptionsOf(contestant: Contestant): Promise<StartOptions[]> {
  const controllerPort = await freePort();
  const common = {
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
  };
  const startOptions: StartOptions[] = [];
  for (const nodeId of ["1", "2", "3"]) {
    const port = await freePort();
    const listeners = `PLAINTEXT://127.0.0.1:${port}`;
    const role =
      contestant === apacheKafka && nodeId === "1"
        ? { listeners: `${listeners},CONTROLLER://127.0.0.1:${controllerPort}` }
        : { listeners, "process.roles": "broker" };
    startOptions.push({
      port,
      directory: newDirectory("bench-node"),
      settings: { ...common, ...role, "node.id": nodeId },
    });
  }
  if (contestant === apacheKafka) return startOptions;
  return [
    ...startOptions,
    { port: controllerPort, settings: { ...common, "process.roles": "controller" } },
  ];
}
