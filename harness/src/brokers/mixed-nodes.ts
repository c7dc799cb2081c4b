import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka, type Admin } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { formatStorage, kafkaNodeArguments, randomUuid } from "../apache-kafka/launcher.ts";
import { naruCommand } from "./naru.ts";
import { type Settings, writeProperties } from "./settings.ts";
import { newDirectory } from "../temp-directories.ts";
import { freePort } from "../ports.ts";
import { lastLines, RunningProcess } from "../processes.ts";
import { PermanentError, until, untilPasses, within } from "../waiting.ts";

/** Timeout of every wait. It is long because many Java processes share the machine. */
export const WAIT_TIMEOUT_MS = 180_000;
/** Flags of `kafka-storage format` for a cluster that Naru brokers can join. */
const JOINABLE_FORMAT_FLAGS = ["--feature", "streams.version=0"];

export type NodeKind = "java" | "naru";

export interface NodesOptions {
  /** Number of controllers. Their ids start at 100. */
  readonly controllers: number;
  /** "naru" runs Naru's controller, which must be the only one. Default: "java". */
  readonly controllerKind?: NodeKind;
  /** Number of brokers. Their ids start at 1, and each has its own rack. */
  readonly brokers: number;
  readonly version?: string;
  /** Uses a static quorum (kraft.version 0), with the voters in the configuration. */
  readonly isStatic?: boolean;
  readonly format?: readonly string[];
  readonly settings?: Settings;
}

const commonSettings: Settings = {
  "controller.listener.names": "CONTROLLER",
  "offsets.topic.num.partitions": 4,
  "transaction.state.log.num.partitions": 4,
  "share.coordinator.state.topic.num.partitions": 4,
  "group.initial.rebalance.delay.ms": 0,
  "log.cleaner.dedupe.buffer.size": 4_194_304,
  "auto.create.topics.enable": "false",
  "initial.broker.registration.timeout.ms": WAIT_TIMEOUT_MS,
};

/** A KRaft cluster in which each node can run as Apache Kafka or as Naru on the same files. */
export class MixedNodes implements AsyncDisposable {
  readonly controllerIds: readonly number[];
  readonly brokerIds: readonly number[];
  readonly kinds = new Map<number, NodeKind>();
  readonly #options: NodesOptions;
  readonly #directory = newDirectory("nodes");
  readonly #ports = new Map<number, number>();
  readonly #running = new Map<number, RunningProcess>();
  #kafka: Kafka | undefined;

  private constructor(options: NodesOptions) {
    this.#options = options;
    this.controllerIds = Array.from({ length: options.controllers }, (_, index) => 100 + index);
    this.brokerIds = Array.from({ length: options.brokers }, (_, index) => 1 + index);
  }

  /** Formats all data directories and launches the controllers. */
  static async create(options: NodesOptions): Promise<MixedNodes> {
    const nodes = new MixedNodes(options);
    for (const id of [...nodes.controllerIds, ...nodes.brokerIds])
      nodes.#ports.set(id, await freePort());
    await nodes.#format();
    for (const id of nodes.controllerIds) nodes.launch(id, options.controllerKind);
    return nodes;
  }

  get bootstrap(): string {
    return this.brokerIds.map((id) => this.address(id)).join();
  }

  get kafka(): Kafka {
    return (this.#kafka ??= new Kafka({
      bootstrapServers: this.bootstrap,
      logger: silentLogger,
      defaultApiTimeoutMs: WAIT_TIMEOUT_MS,
    }));
  }

  get admin(): Admin {
    return this.kafka.admin();
  }

  address(id: number): string {
    return `127.0.0.1:${this.#ports.get(id)}`;
  }

  endpoint(id: number): { readonly host: string; readonly port: number } {
    return { host: "127.0.0.1", port: this.#ports.get(id)! };
  }

  dataDir(id: number): string {
    return path.join(this.#directory, `node-${id}`);
  }

  process(id: number): RunningProcess {
    return this.#running.get(id)!;
  }

  /** Rewrites the properties of a stopped node, with additional keys or another port. */
  configure(id: number, { port, set }: { readonly port?: number; readonly set?: Settings }): void {
    if (port !== undefined) this.#ports.set(id, port);
    writeProperties(`${this.dataDir(id)}.properties`, { ...this.#settingsOf(id), ...set });
  }

  /** Starts a node's process. `kind` defaults to the node's previous kind. */
  launch(
    id: number,
    kind = this.kinds.get(id) ?? "java",
    flags: readonly string[] = [],
  ): RunningProcess {
    const file = `${this.dataDir(id)}.properties`;
    const { version } = this.#options;
    const child =
      kind === "java"
        ? new RunningProcess("java", kafkaNodeArguments(file, { version }))
        : new RunningProcess(naruCommand, ["start", "--config", file, ...flags]);
    this.kinds.set(id, kind);
    this.#running.set(id, child);
    return child;
  }

  /** Launches a broker and waits until it serves requests. */
  async start(id: number, kind?: NodeKind, flags?: readonly string[]): Promise<void> {
    const child = this.launch(id, kind, flags);
    await using client = new Kafka({ bootstrapServers: this.address(id), logger: silentLogger });
    await until(`broker ${id}`, WAIT_TIMEOUT_MS, async () => {
      if (!child.isRunning)
        throw new PermanentError(`broker ${id} ended.\n${lastLines(child.output)}`);
      const { nodes } = await client.admin().describeCluster({ timeoutMs: 2_000 });
      return nodes.find(({ nodeId }) => nodeId === id);
    });
  }

  async end(id: number, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const child = this.process(id);
    if (!child.isRunning)
      throw new Error(`node ${id} ended by itself.\n${lastLines(child.output)}`);
    child.signal(signal);
    await within(`the end of node ${id}`, WAIT_TIMEOUT_MS, child.exited);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#kafka?.close({ timeoutMs: 0 });
    for (const child of this.#running.values()) child.signal("SIGKILL");
    for (const child of this.#running.values()) await child.exited;
  }

  /** Formats the first controller with Kafka's tool, and derives the other directories from it. */
  async #format(): Promise<void> {
    const { version, isStatic = false, format = JOINABLE_FORMAT_FLAGS } = this.#options;
    const clusterId = randomUuid();
    const directories = new Map(Array.from(this.#ports.keys(), (id) => [id, randomUuid()]));
    for (const id of directories.keys()) this.configure(id, {});
    const first = this.dataDir(100);
    const voters = this.controllerIds.map(
      (id) => `${id}@${this.address(id)}:${directories.get(id)}`,
    );
    const flags = isStatic ? format : [...format, "--initial-controllers", voters.join()];
    await formatStorage(`${first}.properties`, { clusterId, flags, version });
    for (const [id, directoryId] of directories) {
      if (id > 100) fs.cpSync(first, this.dataDir(id), { recursive: true });
      const meta = {
        version: 1,
        "cluster.id": clusterId,
        "node.id": id,
        "directory.id": directoryId,
      };
      writeProperties(path.join(this.dataDir(id), "meta.properties"), meta);
    }
  }

  #settingsOf(id: number): Settings {
    const { isStatic = false, settings } = this.#options;
    const { controllerIds } = this;
    const quorum = isStatic
      ? {
          "controller.quorum.voters": controllerIds
            .map((each) => `${each}@${this.address(each)}`)
            .join(),
        }
      : {
          "controller.quorum.bootstrap.servers": controllerIds
            .map((each) => this.address(each))
            .join(),
        };
    const role = controllerIds.includes(id)
      ? {
          "process.roles": "controller",
          listeners: `CONTROLLER://${this.address(id)}`,
          // Both kinds of controller get Kafka's default.
          "default.replication.factor": 1,
        }
      : {
          "process.roles": "broker",
          listeners: `PLAINTEXT://${this.address(id)}`,
          "broker.rack": `rack-${id}`,
        };
    return {
      ...commonSettings,
      ...quorum,
      ...role,
      "node.id": id,
      "log.dirs": this.dataDir(id),
      ...settings,
    };
  }
}

/** Waits until every partition has a leader and a full ISR. */
export async function untilInSync(admin: Admin): Promise<void> {
  await eventually("all replicas in sync", async () => {
    const names = (await admin.listTopics({ listInternal: true })).map(({ name }) => name);
    for (const { name, partitions } of await admin.describeTopics(names)) {
      const outOfSync = partitions.find(
        ({ leader, isr, replicas }) => leader === undefined || isr.length < replicas.length,
      );
      if (outOfSync !== undefined) throw new Error(`${name}: ${JSON.stringify(outOfSync)}`);
    }
  });
}

/** Waits until the assertions hold. */
export async function eventually(description: string, assertions: () => unknown): Promise<void> {
  await untilPasses(description, WAIT_TIMEOUT_MS, assertions);
}

/** Returns all record values of a topic as text. */
export async function valuesOf({ kafka }: MixedNodes, topic: string): Promise<string[]> {
  await using consumer = kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
  const values = [];
  for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
  return values;
}

/** Creates a topic and waits until every broker has its metadata. */
export async function createTopicAndWait(
  nodes: MixedNodes,
  name: string,
  replicasAssignments: readonly (readonly number[])[],
  configs: Readonly<Record<string, string>> = {},
): Promise<void> {
  await nodes.admin.createTopic({ name, replicasAssignments, configs });
  await untilMetadataArrived(nodes);
}

/** Waits until every running broker has applied the metadata that is committed now. */
export async function untilMetadataArrived(nodes: MixedNodes): Promise<void> {
  const { highWatermark } = await nodes.admin.describeMetadataQuorum();
  for (const nodeId of nodes.brokerIds.filter(
    (id) => nodes.kinds.has(id) && nodes.process(id).isRunning,
  )) {
    await eventually(`metadata on broker ${nodeId}`, async () => {
      assert.ok((await nodes.admin.describeFeatures({ nodeId })).epoch >= highWatermark - 1);
    });
  }
}
