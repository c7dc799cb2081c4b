import { spawn } from "node:child_process";
import * as fs from "node:fs";
import { brokerConfigs } from "@naru/broker/tools";
import type { ConfigTable } from "@naru/config";
import { portableExecArgv } from "@naru/lab/node";
import type { BrokerSettings } from "@naru/lab/tools";
import type { JavaProcess } from "../kafka-home/java-process.ts";
import { KafkaHome, propertiesText } from "../kafka-home/kafka-home.ts";
import { version } from "../version.ts";
import { atMostOne } from "./flag-values.ts";

const OUTPUT_CHARS_MAX = 2_048;

/** A broker or the controller of a local cluster. */
export interface NodePlan {
  readonly role: "broker" | "controller";
  readonly id: number;
  readonly port: number;
  readonly controllerPort: number;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly settings: BrokerSettings;
  /** Options of Node or Java, in place of the usual ones. */
  readonly heap: string | undefined;
}

export type NodeProcess = Pick<JavaProcess, "pid" | "isRunning" | "lastWords" | "stop" | "kill">;

/** Naru or Apache Kafka. */
export interface BrokerProgram {
  readonly name: string;
  /** Whether a key of Kafka's brokers changes anything in it. */
  readonly hasEffect: (key: string) => boolean;
  /** Starts a process that does not outlive this one. */
  start(node: NodePlan): Promise<NodeProcess>;
}

export interface ProgramFlags {
  readonly kafkaHome?: string | undefined;
  readonly naruDefaults?: boolean | undefined;
}

export async function brokerProgram(flags: ProgramFlags): Promise<BrokerProgram> {
  const { kafkaHome, naruDefaults } = flags;
  atMostOne({ "kafka-home": kafkaHome, "naru-defaults": naruDefaults });
  if (kafkaHome !== undefined) return apacheKafka(await KafkaHome.find(kafkaHome));
  const table: ConfigTable = brokerConfigs;
  return {
    name: `Naru ${version} with ${naruDefaults === true ? "its own defaults" : "Apache Kafka's rules"}`,
    hasEffect: (key) => table[key]?.state === "has-effect",
    start: async (node) =>
      startNaru({ ...node, settings: { ...naruRules(flags), ...node.settings } }),
  };
}

/** The advice is about Apache Kafka, so Naru's two improvements are off unless asked for. */
export function naruRules({ naruDefaults }: ProgramFlags): BrokerSettings {
  return naruDefaults === true
    ? {}
    : { "naru.acks.all.flush": "page-cache", "naru.fence.on.lost.connection": "false" };
}

function startNaru({
  role,
  id,
  port,
  controllerPort,
  dataDir,
  settings,
  heap,
}: NodePlan): NodeProcess {
  const words = [
    ...(heap === undefined ? process.execArgv : portableExecArgv()),
    process.argv[1]!,
    "start",
    role === "controller" ? "--role=controller" : `--controllers=127.0.0.1:${controllerPort}`,
    `--node-id=${id}`,
    `--port=${port}`,
    `--data-dir=${dataDir}`,
    ...Object.entries(settings).map(([key, value]) => `--set=${key}=${value}`),
  ];
  // As with `naru start --brokers`, it stops when its channel to this process ends.
  const child = spawn(process.execPath, words, {
    env: heap === undefined ? process.env : { ...process.env, NODE_OPTIONS: heap },
    stdio: ["ignore", "ignore", "pipe", "ipc"],
    detached: true,
  });
  const ended = new Promise((resolve) => child.once("close", resolve).once("error", resolve));
  const endBy = (signal: NodeJS.Signals) => async (): Promise<void> => {
    child.kill(signal);
    await ended;
  };
  const running = {
    pid: child.pid,
    isRunning: true,
    lastWords: "",
    stop: endBy("SIGTERM"),
    kill: endBy("SIGKILL"),
  };
  void ended.then(() => (running.isRunning = false));
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    running.lastWords = (running.lastWords + text).slice(-OUTPUT_CHARS_MAX);
  });
  return running;
}

function apacheKafka(home: KafkaHome): BrokerProgram {
  return {
    name: `Apache Kafka ${home.version}`,
    hasEffect: (key) => !key.startsWith("naru."),
    async start({ role, id, port, controllerPort, clusterId, dataDir, settings, heap }) {
      const file = `${dataDir}.properties`;
      const properties = {
        "process.roles": role,
        "node.id": id,
        listeners: `${role === "broker" ? "PLAINTEXT" : "CONTROLLER"}://127.0.0.1:${port}`,
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
        "log.dirs": dataDir,
        ...settings,
      };
      fs.writeFileSync(file, propertiesText(properties));
      if (!fs.existsSync(dataDir)) {
        await home.format(file, clusterId, [
          role === "broker" ? "--no-initial-controllers" : "--standalone",
        ]);
      }
      const own = { KAFKA_HEAP_OPTS: heap, KAFKA_JVM_PERFORMANCE_OPTS: "" };
      return home.start(file, heap === undefined ? {} : { env: own });
    },
  };
}
