import * as fs from "node:fs";
import { brokerConfigs } from "@naru/broker/tools";
import type { ConfigTable } from "@naru/config";
import { portableExecArgv } from "@naru/lab/node";
import type { BrokerSettings } from "@naru/lab/tools";
import type { JavaProcess } from "./java-process.ts";
import { KafkaHome, propertiesText } from "./kafka-home.ts";
import { version } from "../version.ts";
import { checkExclusiveFlags } from "../lab/flag-values.ts";
import { NaruProcess } from "./naru-process.ts";

/** A broker or the controller of a local cluster. */
export interface NodePlan {
  readonly role: "broker" | "controller";
  readonly id: number;
  readonly port: number;
  readonly controllerPort: number;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly settings: BrokerSettings;
  /** Node or Java options that replace the defaults. */
  readonly heap: string | undefined;
}

export type NodeProcess = Pick<JavaProcess, "pid" | "isRunning" | "outputTail" | "stop" | "kill">;

/** Naru or Apache Kafka. */
export interface BrokerProgram {
  readonly name: string;
  /** Whether a broker configuration key has any effect. */
  readonly hasEffect: (key: string) => boolean;
  /** Starts a node in a child process that exits when this process does. */
  start(node: NodePlan): Promise<NodeProcess>;
}

export interface ProgramFlags {
  readonly kafkaHome?: string | undefined;
  readonly naruDefaults?: boolean | undefined;
}

export async function brokerProgram(flags: ProgramFlags): Promise<BrokerProgram> {
  const { kafkaHome, naruDefaults } = flags;
  checkExclusiveFlags({ "kafka-home": kafkaHome, "naru-defaults": naruDefaults });
  if (kafkaHome !== undefined) return apacheKafka(await KafkaHome.find(kafkaHome));
  return {
    name: `Naru ${version} with ${naruDefaults === true ? "its own defaults" : "Apache Kafka's defaults"}`,
    hasEffect: hasEffectInNaru,
    start: async (node) =>
      startNaru({ ...node, settings: { ...naruBrokerSettings(flags), ...node.settings } }),
  };
}

export function hasEffectInNaru(key: string): boolean {
  const table: ConfigTable = brokerConfigs;
  return table[key]?.state === "has-effect";
}

/** Disables Naru's two extensions by default, since the lab's advice is for Apache Kafka. */
export function naruBrokerSettings({ naruDefaults }: ProgramFlags): BrokerSettings {
  return naruDefaults === true
    ? {}
    : { "naru.acks.all.flush": "page-cache", "naru.fence.on.lost.connection": "false" };
}

function startNaru(node: NodePlan): NodeProcess {
  const { role, id, port, controllerPort, dataDir, settings, heap } = node;
  const args = [
    "start",
    role === "controller" ? "--role=controller" : `--controllers=127.0.0.1:${controllerPort}`,
    `--node-id=${id}`,
    `--port=${port}`,
    `--data-dir=${dataDir}`,
    ...Object.entries(settings).map(([key, value]) => `--set=${key}=${value}`),
  ];
  if (heap === undefined) return new NaruProcess(args);
  const env = { ...process.env, NODE_OPTIONS: heap };
  return new NaruProcess(args, { execArgv: portableExecArgv(), env });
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

      const jvmVariables = { KAFKA_HEAP_OPTS: heap, KAFKA_JVM_PERFORMANCE_OPTS: "" };
      return home.start(file, heap === undefined ? {} : { env: jvmVariables });
    },
  };
}
