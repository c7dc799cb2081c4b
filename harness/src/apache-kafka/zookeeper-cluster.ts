import * as path from "node:path";
import { startBrokerProcess } from "../brokers/broker-process.ts";
import { serverProperties, type Settings } from "../brokers/settings.ts";
import type { RunningBroker } from "../brokers/target.ts";
import { freePort } from "../ports.ts";
import type { Prerequisite } from "../prerequisites.ts";
import { RunningProcess } from "../processes.ts";
import { newDirectory } from "../temp-directories.ts";
import { until } from "../waiting.ts";
import { calls } from "../wire/calls.ts";
import { WireConnection } from "../wire/connection.ts";
import { javaArgs, librariesDirectory } from "./installation.ts";
import { kafkaNodeArguments } from "./launcher.ts";
import { downloadJars } from "./maven.ts";

const resources = path.join(import.meta.dirname, "../../zookeeper-kafka");
const LOGGING = `-Dlog4j.configuration=file:${path.join(resources, "log4j.properties")}`;
const BROKER_IDS = [1, 2];
const TIMEOUT_MS = 40_000;

/** Requires the jars of an Apache Kafka 2.x version. */
export function zooKeeperKafka(version: string): Prerequisite {
  const jars = {
    name: `Apache Kafka ${version}`,
    pom: path.join(resources, "pom.xml"),
    libraries: librariesDirectory(version),
    options: [`-Dkafka.version=${version}`],
  };
  return { missing: () => downloadJars(jars) };
}

/** Starts ZooKeeper and two brokers. `bootstrap` is the broker that is not the controller. */
export async function startZooKeeperCluster(
  version: string,
  settings: Settings,
): Promise<AsyncDisposable & { readonly bootstrap: string }> {
  await using stack = new AsyncDisposableStack();
  const port = await freePort();
  stack.adopt(startZooKeeper(version, port), (zooKeeper) => zooKeeper.signal("SIGKILL"));

  const shared = { ...settings, "zookeeper.connect": `127.0.0.1:${port}` };
  const brokers = await Promise.all(
    BROKER_IDS.map(async (id) => stack.use(await startBroker(version, id, shared))),
  );

  const [controllerId] = await Promise.all(brokers.map((broker) => untilClusterFormed(broker)));
  const { bootstrap } = brokers[BROKER_IDS.findIndex((id) => id !== controllerId)]!;
  return Object.assign(stack.move(), { bootstrap });
}

function startZooKeeper(version: string, port: number): RunningProcess {
  const properties = serverProperties({
    dataDir: newDirectory("zookeeper"),
    clientPortAddress: "127.0.0.1",
    clientPort: port,
    forceSync: "no",
    "admin.enableServer": "false",
  });
  const main = [LOGGING, "org.apache.zookeeper.server.ZooKeeperServerMain", properties];
  return new RunningProcess("java", javaArgs(main, { version }));
}

async function startBroker(
  version: string,
  id: number,
  settings: Settings,
): Promise<RunningBroker> {
  const [port, directory] = [await freePort(), newDirectory("apache-kafka")];
  const properties = serverProperties({
    "broker.id": id,
    listeners: `PLAINTEXT://127.0.0.1:${port}`,
    "log.dirs": directory,
    "zookeeper.session.timeout.ms": TIMEOUT_MS,
    ...settings,
  });
  const args = kafkaNodeArguments(properties, { version, jvmFlags: [LOGGING] });
  return startBrokerProcess({ command: "java", args, port, directory });
}

/** Waits until a broker's metadata has all brokers and a controller. Returns the controller ID. */
function untilClusterFormed(broker: RunningBroker): Promise<number> {
  return until("all brokers and a controller", TIMEOUT_MS, async () => {
    using connection = await WireConnection.open(broker);
    const { brokers, controllerId } = (await connection.tryRequest(calls.metadata, 7, {
      topics: [],
    }))!;
    return brokers.length === BROKER_IDS.length && controllerId >= 0 ? controllerId : undefined;
  });
}
