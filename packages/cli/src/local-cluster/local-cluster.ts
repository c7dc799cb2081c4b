import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { cpuSecondsOf } from "@naru/lab/node";
import {
  connect,
  indexes,
  sum,
  waitUntil,
  type Access,
  type BrokerSettings,
  type FailingCluster,
  type OwnBrokers,
} from "@naru/lab/tools";
import { randomUuid } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";
import { clientMachine, freePorts, type ClientMachine, type FreePorts } from "@naru/testing/tools";
import type { BrokerProgram, NodeProcess } from "./broker-programs.ts";

const CONTROLLER_ID = 100;
const START_TIMEOUT_MS = 180_000;

/** Broker settings for short-lived topics, whose disk space must be freed quickly. */
const labSettings: BrokerSettings = {
  "log.segment.delete.delay.ms": "500",
  "log.retention.check.interval.ms": "1000",
  "log.initial.task.delay.ms": "1000",
  "offsets.topic.num.partitions": "3",
  "group.initial.rebalance.delay.ms": "0",
};

export interface LocalClusterOptions {
  readonly program: BrokerProgram;
  readonly brokerCount: number;
  readonly runtime: Runtime;
  readonly signal: AbortSignal;
  /** Node or Java options for the brokers. */
  readonly heap?: string;
}

/** A temporary cluster with one process per node. The first `configure` starts it. */
export class LocalCluster implements FailingCluster, OwnBrokers, AsyncDisposable {
  readonly access: Access;
  readonly runtime: Runtime;
  readonly own: OwnBrokers = this;
  readonly #options: LocalClusterOptions;
  /** The controller's port at index 0, and each broker's port at the index of its node ID. */
  readonly #ports: FreePorts;
  readonly #directory = fs.mkdtempSync(path.join(os.tmpdir(), `naru-lab-${process.pid}-`));
  readonly #processes = new Map<number, NodeProcess>();
  #clusterId = "";
  #startupSettings: BrokerSettings = {};
  #settings: BrokerSettings | undefined;

  private constructor(options: LocalClusterOptions, ports: FreePorts) {
    this.#options = options;
    this.#ports = ports;
    this.runtime = options.runtime;
    this.access = {
      bootstrapServers: ports.ports
        .slice(1)
        .map((port) => `127.0.0.1:${port}`)
        .join(),
    };
  }

  static async prepare(options: LocalClusterOptions): Promise<LocalCluster> {
    return new LocalCluster(options, await freePorts(options.runtime, 1 + options.brokerCount));
  }

  get brokerPids(): number[] {
    return [...this.#processes].flatMap(([id, { pid }]) =>
      id === CONTROLLER_ID ? [] : (pid ?? []),
    );
  }

  checkAlive(): void {
    for (const [id, { isRunning, outputTail }] of this.#processes) {
      if (!isRunning)
        throw new Error(`node ${id} of the lab's cluster exited. ${outputTail.trim()}`);
    }
  }

  cpuSeconds(): number | undefined {
    const seconds = this.brokerPids.map(cpuSecondsOf);
    return seconds.every((each) => each !== undefined) ? sum(seconds) : undefined;
  }

  /** Applies settings dynamically if possible, and otherwise starts a new cluster. */
  async configure(settings: BrokerSettings): Promise<"running" | "started"> {
    this.checkAlive();
    const keepsRunning =
      isDeepStrictEqual(settings, this.#settings) || (await this.#tryDynamicUpdate(settings));
    if (!keepsRunning) await this.#startAll(settings);
    this.#settings = settings;
    return keepsRunning ? "running" : "started";
  }

  async start(id: number): Promise<void> {
    const { program, brokerCount, heap, signal } = this.#options;
    signal.throwIfAborted();

    const { ports } = this.#ports;
    const roleOptions =
      id === CONTROLLER_ID
        ? ({ role: "controller", port: ports[0]!, heap: undefined } as const)
        : ({ role: "broker", port: ports[id]!, heap } as const);
    const nodeProcess = await program.start({
      ...roleOptions,
      id,
      controllerPort: ports[0]!,
      clusterId: this.#clusterId,
      dataDir: path.join(this.#directory, `node-${id}`),
      settings: {
        ...labSettings,
        "offsets.topic.replication.factor": String(brokerCount),
        ...this.#startupSettings,
      },
    });
    this.#processes.set(id, nodeProcess);
  }

  async kill(id: number): Promise<void> {
    await this.#processes.get(id)?.kill();
    this.#processes.delete(id);
  }

  async stop(id: number): Promise<void> {
    await this.#processes.get(id)?.stop();
    this.#processes.delete(id);
  }

  clientMachine(): ClientMachine {
    return clientMachine(this.runtime);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#wipe();
    await this.#ports.release();
  }

  async #tryDynamicUpdate(settings: BrokerSettings): Promise<boolean> {
    const before = this.#settings;
    // Removing a setting given at startup needs a restart, as its static value would still apply.
    if (
      before === undefined ||
      Object.keys(this.#startupSettings).some((key) => !(key in settings))
    )
      return false;
    const set = Object.fromEntries(
      Object.entries(settings).filter(([key, value]) => before[key] !== value),
    );
    const removed = Object.keys(before).filter((key) => !(key in settings));
    await using kafka = connect(this);
    const request = kafka
      .admin()
      .incrementalAlterConfigs([{ type: "broker", name: "", set, delete: removed }]);
    return await request.then(
      () => true,
      () => false,
    );
  }

  async #startAll(settings: BrokerSettings): Promise<void> {
    const { brokerCount, signal } = this.#options;
    await this.#wipe();
    fs.mkdirSync(this.#directory, { mode: 0o700 });

    this.#startupSettings = settings;
    this.#clusterId = randomUuid(this.runtime.random);
    for (const id of [CONTROLLER_ID, ...indexes(brokerCount).map((index) => index + 1)])
      await this.start(id);

    // Poll every broker, because each one receives cluster metadata independently.
    for (const bootstrapServers of this.access.bootstrapServers.split(",")) {
      const isUp = async (): Promise<boolean> => {
        this.checkAlive();
        await using kafka = connect({ access: { bootstrapServers }, runtime: this.runtime });
        const description = await kafka
          .admin()
          .describeCluster({ timeoutMs: 1_000 })
          .catch(() => undefined);
        return description?.nodes.length === brokerCount;
      };
      if (
        await waitUntil(isUp, {
          clock: this.runtime.clock,
          signal,
          limitMs: START_TIMEOUT_MS,
          everyMs: 100,
        })
      )
        continue;

      throw new Error(
        `the lab's broker at ${bootstrapServers} did not start within ${START_TIMEOUT_MS} ms.`,
      );
    }
  }

  async #wipe(): Promise<void> {
    await Promise.all([...this.#processes.keys()].map((id) => this.kill(id)));
    await fs.promises.rm(this.#directory, { recursive: true, force: true });
  }
}

/** Returns the data directories that were left behind by runs that have exited. */
export function leftoverDirectories(): string[] {
  const isGone = (pid: number): boolean => {
    try {
      return !process.kill(pid, 0);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === "ESRCH";
    }
  };
  return fs
    .readdirSync(os.tmpdir())
    .filter((name) => /^naru-lab-\d+-/.test(name) && isGone(Number(name.split("-")[2])))
    .map((name) => path.join(os.tmpdir(), name));
}
