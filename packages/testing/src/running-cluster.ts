import { type ClientOptions, type ClientSettings, type TestSecurity } from "@naru/broker";
import { clientOptionsOf, clientSettingsOf } from "@naru/broker/tools";
import { toError, type Runtime } from "@naru/runtime";
import { toClientMachine, type ClientMachine } from "./client-machine.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { ClusterState } from "./cluster-state.ts";
import type { Cluster, Side } from "./cluster.ts";
import { LinkedClients } from "./linked-clients.ts";
import { CLIENTS, OBSERVER, type World } from "./machine.ts";
import { Observer } from "./observer.ts";
import { readRecords } from "./read-records.ts";
import type { RequestInterceptor } from "./request-interceptor.ts";
import type { TestKit } from "./test-kit.ts";
import { TestSession } from "./test-session.ts";
import type { VirtualTime } from "./virtual-time.ts";

const POLL_INTERVAL_MS = 20;

export interface ClusterParts {
  readonly world: World;
  readonly brokers: readonly ClusterNode[];
  readonly controller: ClusterNode;
  readonly hostOf: (node: ClusterNode) => string;
  readonly drive: <Result>(program: () => Promise<Result>) => Promise<Result>;
  /** The timestamped events so far. */
  readonly timeline: readonly string[];
  readonly note: (event: string) => void;
  /** Releases the cluster's ports and worker threads. */
  readonly release: () => Promise<void>;
  readonly time: VirtualTime | undefined;
  readonly security: TestSecurity | undefined;
  readonly interceptor: RequestInterceptor;
  readonly timeoutMs: number;
}

/** A test cluster's nodes and fault injection. `session` provides the methods of `TestKit`. */
export class RunningCluster implements Omit<Cluster, keyof TestKit> {
  readonly brokers: readonly ClusterNode[];
  readonly controller: ClusterNode;
  readonly session: TestSession;
  readonly #parts: ClusterParts;
  readonly #observer: Observer;
  /** Sides that are cut off from the controller. */
  readonly #isolatedSides = new Set<Side>();
  #closing: Promise<void> | undefined;

  constructor(parts: ClusterParts) {
    this.#parts = parts;
    this.brokers = parts.brokers;
    this.controller = parts.controller;
    this.#observer = new Observer(
      parts.world.machine(OBSERVER).runtime,
      this.clientOptions().sasl,
      () => {
        const responsive = this.brokers.filter(({ isRunning, isPaused }) => isRunning && !isPaused);
        const upToDate = responsive.filter(({ id }) => !this.#isolatedSides.has(id));
        return this.#addressesOf(
          [upToDate, responsive].find(({ length }) => length > 0) ?? this.brokers,
        );
      },
      // A broker may be paused while a request is in flight.
      { requestTimeoutMs: 2_000 },
    );
    this.session = new TestSession({
      ...parts,
      clock: parts.world.runtime.clock,
      observer: this.#observer,
      clients: parts.time ? undefined : new LinkedClients(this.brokers.map(({ port }) => port)),
      runningNodeIds: () => this.brokers.filter(({ isRunning }) => isRunning).map(({ id }) => id),
    });
  }

  get bootstrapServers(): string {
    return this.#addressesOf(this.brokers).join(",");
  }

  clientSettings(user?: string): ClientSettings {
    return clientSettingsOf(this.clientOptions(user));
  }

  clientOptions(user?: string): ClientOptions {
    return clientOptionsOf(this.bootstrapServers, this.#parts.security, user);
  }

  async leader(topic: string, partition: number): Promise<ClusterNode> {
    let leader: number | undefined;
    await this.until((state) => {
      const found = state.topic(topic).partitions.find((each) => each.partition === partition);
      leader = found?.leader;
      return this.brokers.some(({ id, isRunning }) => id === leader && isRunning);
    });
    return this.brokers.find(({ id }) => id === leader)!;
  }

  values(topic: string): Promise<string[]> {
    return this.#drive(async () => {
      await this.#observer.kafka.admin().describeTopics([topic]);
      const records = await readRecords(this.#observer.kafka, topic);
      return records.map(({ value }) => value ?? "");
    });
  }

  until(
    condition: (state: ClusterState) => boolean,
    { timeoutMs = this.#parts.timeoutMs }: { readonly timeoutMs?: number } = {},
  ): Promise<void> {
    return this.#drive(async () => {
      const { clock } = this.#parts.world.runtime;
      const deadlineMs = clock.monotonicMs() + timeoutMs;
      for (;;) {
        const state = await this.#observer.state().catch((error: unknown) => toError(error));
        if (state instanceof ClusterState && condition(state)) return;
        if (clock.monotonicMs() >= deadlineMs) throw this.#timeoutError(timeoutMs, state);
        await clock.after(POLL_INTERVAL_MS);
      }
    });
  }

  disconnect(
    sideA: readonly Side[],
    sideB: readonly Side[],
    { oneWay = false }: { readonly oneWay?: boolean } = {},
  ): void {
    const { world, note } = this.#parts;
    const sides: Side[] = [...this.brokers.map(({ id }) => id), "controller", "clients"];
    const unknown = [...sideA, ...sideB].find((side) => !sides.includes(side));
    if (unknown !== undefined) {
      const expected = sides.map((side) => JSON.stringify(side)).join(", ");
      throw new TypeError(`disconnect: found ${JSON.stringify(unknown)}, expected ${expected}.`);
    }
    note(`${sideA.join()} cut off from ${sideB.join()}${oneWay ? ", one way" : ""}`);
    if (sideA.includes("controller")) for (const side of sideB) this.#isolatedSides.add(side);
    if (sideB.includes("controller")) for (const side of sideA) this.#isolatedSides.add(side);
    for (const from of sideA.map(machineOf)) {
      for (const to of sideB.map(machineOf)) {
        world.block(from, to);
        if (!oneWay) world.block(to, from);
      }
    }
  }

  heal(): Promise<void> {
    this.#parts.note("healed");
    this.#clearFaults();
    return this.#drive(async () => {
      await this.controller.begin();
      await Promise.all(this.brokers.map((each) => each.begin()));
    });
  }

  async losePower(): Promise<void> {
    for (const node of [...this.brokers, this.controller]) await node.losePower();
  }

  runtime(name: string): Runtime {
    return this.#parts.world.machine(name).runtime;
  }

  clientMachine(name: string): ClientMachine {
    return toClientMachine(this.#parts.world.machine(name));
  }

  run<Result>(program: Promise<Result> | (() => Promise<Result>)): Promise<Result> {
    return this.#drive(() => (typeof program === "function" ? program() : program));
  }

  advance(deltaMs: number): Promise<void> {
    return this.#virtualTime.advance(deltaMs);
  }

  jump(deltaMs: number): void {
    this.#virtualTime.jump(deltaMs);
  }

  close(): Promise<void> {
    this.#closing ??= this.#drive(() => this.#close());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #clearFaults(): void {
    this.#isolatedSides.clear();
    this.#parts.world.heal();
    for (const node of [this.controller, ...this.brokers]) node.heal();
  }

  async #close(): Promise<void> {
    this.#clearFaults();
    await this.session.close(async () => {
      // Without a controller, a graceful shutdown would wait ten seconds for it.
      await Promise.all(
        this.brokers.map((each) => (this.controller.isRunning ? each.end() : each.kill())),
      );
      await this.controller.end();
    });
    await this.#parts.release();
    const failed = [...this.brokers, this.controller].find(({ failure }) => failure !== undefined);
    if (failed !== undefined) {
      throw new Error(`node ${failed.id} exited unexpectedly. ${this.#timelineText}`, {
        cause: failed.failure,
      });
    }
  }

  #timeoutError(timeoutMs: number, state: ClusterState | Error): Error {
    const found = state instanceof ClusterState ? String(state) : state.message;
    return new Error(
      `until: the condition was not met within ${timeoutMs} ms.\n${found}\n${this.#timelineText}`,
    );
  }

  get #timelineText(): string {
    return `What happened:\n${this.#parts.timeline.join("\n")}`;
  }

  #addressesOf(brokers: readonly ClusterNode[]): string[] {
    return brokers.map((node) => `${this.#parts.hostOf(node)}:${node.port}`);
  }

  get #virtualTime(): VirtualTime {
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
