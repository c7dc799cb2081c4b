import {
  clientOptionsOf,
  clientSettingsOf,
  type ClientOptions,
  type ClientSettings,
  type TestSecurity,
} from "@naru/broker";
import type { NewTopic } from "@naru/client";
import { toError, type Runtime } from "@naru/runtime";
import { clientOn, type ClientMachine } from "./client-machine.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { ClusterState } from "./cluster-state.ts";
import { CLIENTS, OBSERVER, type World } from "./machine.ts";
import { Observer } from "./observer.ts";
import type { VirtualTime } from "./virtual-time.ts";

/**
 * Vitest gives a test up after 5 s: what a cluster waits for is said before. Virtual time has
 * Kafka's own time-outs.
 */
const UNTIL_TIMEOUT_MS = { real: 4_000, virtual: 60_000 };
const LOOK_AGAIN_MS = 20;

/**
 * One side of a network partition: a broker's node ID, the controller, or the application's
 * clients.
 */
export type Side = number | "controller" | "clients";

export interface ClusterParts {
  readonly world: World;
  readonly brokers: readonly ClusterNode[];
  readonly controller: ClusterNode;
  readonly hostOf: (node: ClusterNode) => string;
  readonly drive: <Result>(program: () => Promise<Result>) => Promise<Result>;
  /** What happened so far, with its time. */
  readonly timeline: readonly string[];
  readonly note: (event: string) => void;
  /** Ends what the cluster has of the process. */
  readonly release: () => Promise<void>;
  readonly time: VirtualTime | undefined;
  readonly security: TestSecurity | undefined;
}

/**
 * A cluster of brokers and a controller that runs inside a test and works with any Kafka client.
 */
export class Cluster implements AsyncDisposable {
  readonly brokers: readonly ClusterNode[];
  /**
   * The controller, which elects leaders. It is a separate node, so killing a broker never stops
   * it.
   */
  readonly controller: ClusterNode;
  readonly #parts: ClusterParts;
  readonly #observer: Observer;
  /** Sides that are cut off from the controller. */
  readonly #cutOff = new Set<Side>();
  #closing: Promise<void> | undefined;

  constructor(parts: ClusterParts) {
    this.#parts = parts;
    this.brokers = parts.brokers;
    this.controller = parts.controller;
    this.#observer = new Observer(
      parts.world.machine(OBSERVER).runtime,
      this.clientOptions().sasl,
      () => {
        const awake = this.brokers.filter(({ isRunning, isPaused }) => isRunning && !isPaused);
        const informed = awake.filter(({ id }) => !this.#cutOff.has(id));
        return this.#addressesOf(
          [informed, awake].find(({ length }) => length > 0) ?? this.brokers,
        );
      },
    );
  }

  get bootstrapServers(): string {
    return this.#addressesOf(this.brokers).join(",");
  }

  /**
   * Returns settings for KafkaJS: `new Kafka(cluster.clientSettings())`. With `security`, the
   * client authenticates as `user`, or as a superuser if `user` is omitted.
   */
  clientSettings(user?: string): ClientSettings {
    return clientSettingsOf(this.clientOptions(user));
  }

  /** Like `clientSettings`, but returns options for Naru's client. */
  clientOptions(user?: string): ClientOptions {
    return clientOptionsOf(this.bootstrapServers, this.#parts.security, user);
  }

  /** Creates a topic and resolves when its partitions have leaders. */
  createTopic(name: string, options: Omit<NewTopic, "name"> = {}): Promise<void> {
    return this.#drive(async () => {
      await this.#observer.kafka.admin().createTopic({ name, ...options });
    });
  }

  /** Returns the current leader of a partition, waiting until there is one. */
  async leader(topic: string, partition: number): Promise<ClusterNode> {
    let leader: number | undefined;
    await this.until((state) => {
      const found = state.topic(topic).partitions.find((each) => each.partition === partition);
      leader = found?.leader;
      return this.brokers.some(({ id, isRunning }) => id === leader && isRunning);
    });
    return this.brokers.find(({ id }) => id === leader)!;
  }

  /**
   * Returns a topic's record values as strings, ordered by partition and offset. Rejects if the
   * topic does not exist.
   */
  values(topic: string): Promise<string[]> {
    return this.#drive(async () => {
      await this.#observer.kafka.admin().describeTopics([topic]);
      const consumer = this.#observer.kafka.consumer({
        topics: [topic],
        autoOffsetReset: "earliest",
        isolationLevel: "read_committed",
      });
      const records = [];
      for await (const record of consumer.records({ until: "end" })) records.push(record);
      await consumer.close();
      return records
        .toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)
        .map(({ value }) => value?.toString() ?? "");
    });
  }

  /**
   * Resolves when the cluster state satisfies the condition. Rejects after `timeoutMs` (default
   * 4,000, or 60,000 in virtual time) with an error that includes the cluster's state and event
   * history.
   */
  until(
    condition: (state: ClusterState) => boolean,
    {
      timeoutMs = UNTIL_TIMEOUT_MS[this.#parts.time === undefined ? "real" : "virtual"],
    }: { readonly timeoutMs?: number } = {},
  ): Promise<void> {
    return this.#drive(async () => {
      const { clock } = this.#parts.world.runtime;
      const deadlineMs = clock.monotonicMs() + timeoutMs;
      for (;;) {
        const state = await this.#observer.state().catch((error: unknown) => toError(error));
        if (state instanceof ClusterState && condition(state)) return;
        if (clock.monotonicMs() >= deadlineMs) throw this.#notMet(timeoutMs, state);
        await clock.after(LOOK_AGAIN_MS);
      }
    });
  }

  /**
   * Partitions the network between two sides. With `oneWay`, only traffic from the first side is
   * blocked.
   */
  disconnect(
    one: readonly Side[],
    other: readonly Side[],
    { oneWay = false }: { readonly oneWay?: boolean } = {},
  ): void {
    const { world, note } = this.#parts;
    const sides: Side[] = [...this.brokers.map(({ id }) => id), "controller", "clients"];
    const unknown = [...one, ...other].find((side) => !sides.includes(side));
    if (unknown !== undefined) {
      const expected = sides.map((side) => JSON.stringify(side)).join(", ");
      throw new TypeError(`disconnect: found ${JSON.stringify(unknown)}, expected ${expected}.`);
    }
    note(`${one.join()} cut off from ${other.join()}${oneWay ? ", one way" : ""}`);
    if (one.includes("controller")) for (const side of other) this.#cutOff.add(side);
    if (other.includes("controller")) for (const side of one) this.#cutOff.add(side);
    for (const from of one.map(machineOf)) {
      for (const to of other.map(machineOf)) {
        world.block(from, to);
        if (!oneWay) world.block(to, from);
      }
    }
  }

  /** Clears all injected faults and restarts stopped nodes. */
  heal(): Promise<void> {
    this.#parts.note("healed");
    this.#endFaults();
    return this.#drive(async () => {
      await this.controller.begin();
      await Promise.all(this.brokers.map((each) => each.begin()));
    });
  }

  /** Simulates a simultaneous power loss on all brokers and the controller. */
  async losePower(): Promise<void> {
    for (const node of [...this.brokers, this.controller]) await node.losePower();
  }

  /** Returns a named runtime for an application, so that Naru's client can run in virtual time. */
  runtime(name: string): Runtime {
    return this.#parts.world.machine(name).runtime;
  }

  /** Creates a machine for Naru's client that the test can kill. Each needs a unique name. */
  clientMachine(name: string): ClientMachine {
    return clientOn(this.#parts.world.machine(name));
  }

  /** Advances virtual time until the promise settles. */
  run<Result>(program: Promise<Result> | (() => Promise<Result>)): Promise<Result> {
    return this.#drive(() => (typeof program === "function" ? program() : program));
  }

  /** Advances virtual time by `byMs`, running the timers that become due. */
  advance(byMs: number): Promise<void> {
    return this.#virtual.advance(byMs);
  }

  /** Moves the wall clock forward, for example to test retention. Timers are not affected. */
  jump(byMs: number): void {
    this.#virtual.jump(byMs);
  }

  /** Stops all nodes. Rejects if a node exited for a reason other than an injected fault. */
  close(): Promise<void> {
    this.#closing ??= this.#drive(() => this.#close());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #endFaults(): void {
    this.#cutOff.clear();
    this.#parts.world.heal();
    for (const node of [this.controller, ...this.brokers]) node.heal();
  }

  async #close(): Promise<void> {
    this.#endFaults();
    await this.#observer.close();
    // Without a controller a clean stop would wait ten seconds for it.
    await Promise.all(
      this.brokers.map((each) => (this.controller.isRunning ? each.end() : each.kill())),
    );
    await this.controller.end();
    await this.#parts.release();
    const failed = [...this.brokers, this.controller].find(({ failure }) => failure !== undefined);
    if (failed !== undefined) {
      throw new Error(`node ${failed.id} exited unexpectedly. ${this.#story}`, {
        cause: failed.failure,
      });
    }
  }

  #notMet(timeoutMs: number, state: ClusterState | Error): Error {
    const found = state instanceof ClusterState ? String(state) : state.message;
    return new Error(
      `until: the condition was not met within ${timeoutMs} ms.\n${found}\n${this.#story}`,
    );
  }

  get #story(): string {
    return `What happened:\n${this.#parts.timeline.join("\n")}`;
  }

  #addressesOf(brokers: readonly ClusterNode[]): string[] {
    return brokers.map((node) => `${this.#parts.hostOf(node)}:${node.port}`);
  }

  get #virtual(): VirtualTime {
    const { time } = this.#parts;
    if (time === undefined)
      throw new TypeError(
        'cannot advance the clock of a real-time cluster. Start it with time: "virtual".',
      );
    return time;
  }

  #drive<Result>(program: () => Promise<Result>): Promise<Result> {
    return this.#parts.drive(program);
  }
}

function machineOf(side: Side): string {
  return typeof side === "number" ? `broker-${side}` : side === "clients" ? CLIENTS : side;
}
