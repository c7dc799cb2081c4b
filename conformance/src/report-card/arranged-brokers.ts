import * as path from "node:path";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { formatStorage, kafkaNodeArguments, randomUuid } from "@naru/harness/apache-kafka/launcher";
import { startBrokerProcess } from "@naru/harness/brokers/broker-process";
import { writeProperties } from "@naru/harness/brokers/settings";
import { naruCommand } from "@naru/harness/brokers/naru";
import type { RunningBroker, TargetName } from "@naru/harness/brokers/target";
import { freePort } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";
import { TestKeys } from "@naru/harness/security/test-keys";
import { newDirectory, removeDirectory } from "@naru/harness/temp-directories";

type Settings = Readonly<Record<string, string | number | boolean>>;
type Protocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";

/** A client listener. It uses a free port unless the tests hard-code one. */
export interface Listener {
  readonly port?: (nodeId: number) => number;
  /** The port of a proxy in front of it. */
  readonly advertisedPort?: (nodeId: number) => number;
}

/**
 * The cluster layout that a suite requires. Naru and Apache Kafka get the same server.properties.
 */
export interface ClusterLayout {
  /**
   * A single broker is also the controller. Several get a separate controller and one rack each.
   */
  readonly nodeIds: readonly number[];
  readonly listeners: Partial<Record<Protocol, Listener>>;
  /** Passwords by mechanism and user. */
  readonly users?: Partial<
    Record<"PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512", Readonly<Record<string, string>>>
  >;
  /** Whether to enable the authorizer, with `allow.everyone.if.no.acl.found`. */
  readonly hasAcls?: boolean;
  readonly settings?: Settings;
}

const CONTROLLER_ID = 100;
const MODULES = "org.apache.kafka.common.security";

/** Naru or Apache Kafka broker processes, started in the layout that a suite requires. */
export class ArrangedBrokers implements AsyncDisposable {
  readonly kind: TargetName;
  /** Directory for the brokers' data and the tests' files. */
  readonly directory: string;
  readonly keys: TestKeys;
  readonly #layout: ClusterLayout;
  /** Ports by listener name and node id. */
  readonly #ports = new Map<string, number>();
  readonly #running = new Map<number, RunningBroker>();
  #controller: RunningProcess | undefined;

  private constructor(kind: TargetName, layout: ClusterLayout, keys: TestKeys) {
    this.kind = kind;
    this.keys = keys;
    this.directory = keys.fileOf("");
    this.#layout = layout;
  }

  static async start(kind: TargetName, layout: ClusterLayout): Promise<ArrangedBrokers> {
    const brokers = new ArrangedBrokers(kind, layout, await TestKeys.make(newDirectory(kind)));
    try {
      await brokers.#choosePorts();
      await brokers.#startAll();
      await brokers.#addScramUsers();
    } catch (error) {
      await brokers[Symbol.asyncDispose]();
      throw error;
    }
    return brokers;
  }

  /** Returns the port of a broker's listener. */
  port(listener: Protocol, nodeId = this.#layout.nodeIds[0]!): number {
    return this.#ports.get(`${listener} ${nodeId}`)!;
  }

  /** Returns the comma-separated `host:port` addresses of all brokers. */
  bootstrap(listener: Protocol = "PLAINTEXT"): string {
    return this.#layout.nodeIds.map((id) => `127.0.0.1:${this.port(listener, id)}`).join();
  }

  broker(nodeId: number): RunningBroker {
    return this.#running.get(nodeId)!;
  }

  /** Starts a broker, and resolves when it responds to requests. */
  async startBroker(nodeId: number): Promise<void> {
    const [command, ...args] = this.#commandOf(nodeId);
    const location = {
      port: this.#ports.get(`NODES ${nodeId}`)!,
      directory: this.#dataDir(nodeId),
    };
    this.#running.set(nodeId, await startBrokerProcess({ command, args, ...location }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#controller?.signal("SIGKILL");
    await Promise.all([...this.#running.values()].map((broker) => broker.kill()));
    await this.#controller?.exited;
    removeDirectory(this.directory);
  }

  async #choosePorts(): Promise<void> {
    const { nodeIds, listeners } = this.#layout;
    this.#ports.set("CONTROLLER", await freePort());
    for (const id of nodeIds) {
      for (const [name, { port }] of Object.entries<Listener>({ NODES: {}, ...listeners })) {
        this.#ports.set(`${name} ${id}`, port?.(id) ?? (await freePort()));
      }
    }
  }

  async #startAll(): Promise<void> {
    const { nodeIds } = this.#layout;
    const all = nodeIds.length === 1 ? nodeIds : [CONTROLLER_ID, ...nodeIds];
    const clusterId = randomUuid();
    for (const id of all) {
      const file = writeProperties(`${this.#dataDir(id)}.properties`, this.#settingsOf(id));
      if (this.kind === "naru") continue;
      const voters = id === all[0] ? "--standalone" : "--no-initial-controllers";
      await formatStorage(file, { clusterId, flags: [voters] });
    }
    if (nodeIds.length > 1) {
      const [command, ...args] = this.#commandOf(CONTROLLER_ID);
      this.#controller = new RunningProcess(command, args);
    }
    for (const id of nodeIds) await this.startBroker(id);
  }

  async #addScramUsers(): Promise<void> {
    const { nodeIds, users = {} } = this.#layout;
    const bootstrapServers = this.broker(nodeIds[0]!).bootstrap;
    await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    for (const mechanism of ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
      for (const [user, password] of Object.entries(users[mechanism] ?? {})) {
        await kafka.admin().alterUserScramCredentials([{ user, mechanism, password }]);
      }
    }
  }

  #commandOf(nodeId: number): [command: string, ...args: string[]] {
    const file = `${this.#dataDir(nodeId)}.properties`;
    return this.kind === "naru"
      ? [naruCommand, "start", "--config", file]
      : ["java", ...kafkaNodeArguments(file, { heap: "-Xmx1G" })];
  }

  #dataDir(nodeId: number): string {
    return path.join(this.directory, `node-${nodeId}`);
  }

  #settingsOf(nodeId: number): Settings {
    const { nodeIds, listeners, settings } = this.#layout;
    const controller = `127.0.0.1:${this.#ports.get("CONTROLLER")}`;
    const replicas = Math.min(nodeIds.length, 3);
    const protocols = Object.keys(listeners).map((name) => `${name}:${name}`);
    return {
      ...this.#roleOf(nodeId, controller),
      "node.id": nodeId,
      "log.dirs": this.#dataDir(nodeId),
      "controller.quorum.bootstrap.servers": controller,
      "controller.listener.names": "CONTROLLER",
      "listener.security.protocol.map": `${protocols.join()},NODES:PLAINTEXT,CONTROLLER:PLAINTEXT`,
      "offsets.topic.num.partitions": 5,
      "offsets.topic.replication.factor": replicas,
      "transaction.state.log.num.partitions": 5,
      "transaction.state.log.replication.factor": replicas,
      "transaction.state.log.min.isr": Math.min(replicas, 2),
      "share.coordinator.state.topic.num.partitions": 5,
      "share.coordinator.state.topic.replication.factor": replicas,
      "share.coordinator.state.topic.min.isr": Math.min(replicas, 2),
      // Apache Kafka enables share groups when it formats a cluster, and ignores this key.
      "naru.share.groups.auto.enable": true,
      "group.initial.rebalance.delay.ms": 0,
      ...this.#securitySettings(),
      ...settings,
    };
  }

  #roleOf(nodeId: number, controller: string): Settings {
    const { nodeIds, listeners } = this.#layout;
    if (nodeId === CONTROLLER_ID) {
      return {
        "process.roles": "controller",
        listeners: `CONTROLLER://${controller}`,
        // The suites expect Kafka's default.
        "default.replication.factor": 1,
      };
    }
    const all = Object.entries<Listener>({ NODES: {}, ...listeners });
    const portOf = (name: string): number => this.#ports.get(`${name} ${nodeId}`)!;
    const nodeListeners = all.map(([name]) => `${name}://127.0.0.1:${portOf(name)}`);
    const isSingleNode = nodeIds.length === 1;
    return {
      "process.roles": isSingleNode ? "broker,controller" : "broker",
      listeners: [...nodeListeners, ...(isSingleNode ? [`CONTROLLER://${controller}`] : [])].join(),
      "advertised.listeners": all
        .map(
          ([name, each]) => `${name}://localhost:${each.advertisedPort?.(nodeId) ?? portOf(name)}`,
        )
        .join(),
      "inter.broker.listener.name": "NODES",
      ...(!isSingleNode && { "broker.rack": nodeId }),
    };
  }

  #securitySettings(): Settings {
    const { listeners, users = {}, hasAcls = false } = this.#layout;
    const names = Object.keys(listeners);
    const plain = Object.entries(users.PLAIN ?? {}).map(
      ([user, password]) => `user_${user}="${password}"`,
    );
    const jaasConfigs = names
      .filter((name) => name.startsWith("SASL"))
      .flatMap((name) =>
        Object.keys(users).map((mechanism): [string, string] => [
          `listener.name.${name}.${mechanism}.sasl.jaas.config`.toLowerCase(),
          mechanism === "PLAIN"
            ? `${MODULES}.plain.PlainLoginModule required ${plain.join(" ")};`
            : `${MODULES}.scram.ScramLoginModule required;`,
        ]),
      );
    return {
      ...Object.fromEntries(jaasConfigs),
      ...(jaasConfigs.length > 0 && { "sasl.enabled.mechanisms": Object.keys(users).join() }),
      ...(names.some((name) => name.endsWith("SSL")) && {
        "ssl.keystore.type": "PEM",
        "ssl.keystore.location": this.keys.fileOf("server.pem"),
      }),
      ...(hasAcls && {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "allow.everyone.if.no.acl.found": true,
        "super.users": "User:ANONYMOUS",
      }),
    };
  }
}

/** Describes the cluster layout for the report card page. */
export function describeLayout({ nodeIds, listeners, users, hasAcls }: ClusterLayout): string {
  return [
    nodeIds.length === 1 ? "1 broker" : `${nodeIds.length} brokers`,
    ...(Object.keys(listeners).some((name) => name.endsWith("SSL")) ? ["TLS"] : []),
    ...(users === undefined ? [] : ["SASL"]),
    ...(hasAcls === true ? ["ACLs"] : []),
  ].join(", ");
}
