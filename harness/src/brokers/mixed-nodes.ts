import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka, type Admin } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { javaWords } from "../kafka/installation.ts";
import { naruCommand } from "../naru/broker.ts";
import { newFolder } from "../runner/folders.ts";
import { freePort } from "../runner/ports.ts";
import { lastLines, output, RunningProcess } from "../runner/processes.ts";
import { HopelessError, until, within } from "../runner/waiting.ts";

/** Every wait of these suites. Many Java processes share the machine. */
export const PATIENCE_MS = 180_000;
/** The words of `kafka-storage format` for a cluster that Naru brokers can join. */
const JOINABLE = ["--feature", "share.version=0", "--feature", "streams.version=0"];

export type Kind = "java" | "naru";
type Settings = Readonly<Record<string, string | number>>;

export interface NodesOptions {
  /** Controllers, with ids from 100 on. */
  readonly controllers: number;
  /** "naru" runs our controller, of which there is one. Default: "java". */
  readonly controllerKind?: Kind;
  /** Brokers, with ids from 1 on, each in a rack of its own. */
  readonly brokers: number;
  readonly version?: string;
  /** kraft.version 0: the voters stand in the settings. */
  readonly isStatic?: boolean;
  readonly format?: readonly string[];
  readonly settings?: Settings;
  /** The words after `java` for a node. Default: a JVM that starts fast, and is slow afterwards. */
  readonly server?: (propertiesFile: string) => string[];
}

const commonSettings: Settings = {
  "controller.listener.names": "CONTROLLER",
  "offsets.topic.num.partitions": 4,
  "transaction.state.log.num.partitions": 4,
  "group.initial.rebalance.delay.ms": 0,
  "log.cleaner.dedupe.buffer.size": 4_194_304,
  "auto.create.topics.enable": "false",
  "initial.broker.registration.timeout.ms": PATIENCE_MS,
};

/** A quorum of Apache Kafka with brokers. Either kind runs on a broker's folder and properties. */
export class MixedNodes implements AsyncDisposable {
  readonly controllerIds: readonly number[];
  readonly brokerIds: readonly number[];
  readonly kinds = new Map<number, Kind>();
  readonly #options: NodesOptions;
  readonly #folder = newFolder("nodes");
  readonly #ports = new Map<number, number>();
  readonly #running = new Map<number, RunningProcess>();
  #kafka: Kafka | undefined;

  private constructor(options: NodesOptions) {
    this.#options = options;
    this.controllerIds = Array.from({ length: options.controllers }, (_, index) => 100 + index);
    this.brokerIds = Array.from({ length: options.brokers }, (_, index) => 1 + index);
  }

  /** Formats all folders, and launches the controllers. */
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
      defaultApiTimeoutMs: PATIENCE_MS,
    }));
  }

  get admin(): Admin {
    return this.kafka.admin();
  }

  address(id: number): string {
    return `127.0.0.1:${this.#ports.get(id)}`;
  }

  place(id: number): { readonly host: string; readonly port: number } {
    return { host: "127.0.0.1", port: this.#ports.get(id)! };
  }

  dataDir(id: number): string {
    return path.join(this.#folder, `node-${id}`);
  }

  process(id: number): RunningProcess {
    return this.#running.get(id)!;
  }

  /** Rewrites the properties of a stopped node: with more keys, or at another address. */
  configure(id: number, { port, set }: { readonly port?: number; readonly set?: Settings }): void {
    if (port !== undefined) this.#ports.set(id, port);
    writeProperties(`${this.dataDir(id)}.properties`, { ...this.#settingsOf(id), ...set });
  }

  /** Starts a node's process, of the kind that it had before unless another is given. */
  launch(
    id: number,
    kind = this.kinds.get(id) ?? "java",
    flags: readonly string[] = [],
  ): RunningProcess {
    const file = `${this.dataDir(id)}.properties`;
    const { version, server } = this.#options;
    const child =
      kind === "java"
        ? new RunningProcess(
            "java",
            server?.(file) ?? javaWords(["kafka.Kafka", file], { version }),
          )
        : new RunningProcess(naruCommand, ["start", "--config", file, ...flags]);
    this.kinds.set(id, kind);
    this.#running.set(id, child);
    return child;
  }

  /** Launches a broker, and waits until it serves. */
  async start(id: number, kind?: Kind, flags?: readonly string[]): Promise<void> {
    const child = this.launch(id, kind, flags);
    await using own = new Kafka({ bootstrapServers: this.address(id), logger: silentLogger });
    await until(`broker ${id}`, PATIENCE_MS, async () => {
      if (!child.isRunning)
        throw new HopelessError(`broker ${id} ended.\n${lastLines(child.output)}`);
      const { nodes } = await own.admin().describeCluster({ timeoutMs: 2_000 });
      return nodes.find(({ nodeId }) => nodeId === id);
    });
  }

  async end(id: number, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const child = this.process(id);
    if (!child.isRunning)
      throw new Error(`node ${id} ended by itself.\n${lastLines(child.output)}`);
    child.signal(signal);
    await within(`the end of node ${id}`, PATIENCE_MS, child.exited);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#kafka?.close({ timeoutMs: 0 });
    for (const child of this.#running.values()) child.signal("SIGKILL");
    for (const child of this.#running.values()) await child.exited;
  }

  /** Kafka's tool formats the first controller. The others differ only in meta.properties. */
  async #format(): Promise<void> {
    const { version, isStatic = false, format = JOINABLE } = this.#options;
    const newId = (): string => randomBytes(16).toString("base64url");
    const clusterId = newId();
    const directories = new Map(Array.from(this.#ports.keys(), (id) => [id, newId()]));
    for (const id of directories.keys()) this.configure(id, {});
    const first = this.dataDir(100);
    const voters = this.controllerIds.map(
      (id) => `${id}@${this.address(id)}:${directories.get(id)}`,
    );
    const words = [
      "format",
      `--cluster-id=${clusterId}`,
      "--config",
      `${first}.properties`,
      ...format,
    ];
    if (!isStatic) words.push("--initial-controllers", voters.join());
    await output("java", javaWords(["kafka.tools.StorageTool", ...words], { version }));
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
      ? { "process.roles": "controller", listeners: `CONTROLLER://${this.address(id)}` }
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

export function writeProperties(
  file: string,
  settings: Readonly<Record<string, string | number | boolean>>,
): string {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(
    file,
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(""),
  );
  return file;
}

/** Waits until every partition has a leader, and all its replicas in sync. */
export async function untilInSync(admin: Admin): Promise<void> {
  await until("all replicas in sync", PATIENCE_MS, async () => {
    const names = (await admin.listTopics({ listInternal: true })).map(({ name }) => name);
    for (const { name, partitions } of await admin.describeTopics(names)) {
      const behind = partitions.find(
        ({ leader, isr, replicas }) => leader === undefined || isr.length < replicas.length,
      );
      if (behind !== undefined) throw new Error(`${name}: ${JSON.stringify(behind)}`);
    }
    return true;
  });
}

/** Waits until the assertions hold. */
export async function eventually(what: string, assertions: () => unknown): Promise<void> {
  await until(what, PATIENCE_MS, async () => {
    await assertions();
    return true;
  });
}

/** The values of a topic, as text. */
export async function valuesOf({ kafka }: MixedNodes, topic: string): Promise<string[]> {
  await using consumer = kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
  const values = [];
  for await (const { value } of consumer.records({ until: "end" })) values.push(String(value));
  return values;
}
