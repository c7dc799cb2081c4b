// The environment of the group simulation: a broker that crashes, and the invariant checks.
import assert from "node:assert/strict";
import { SimulatedRandom, simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import type { Broker } from "../src/server/broker.ts";
import { startBroker } from "../src/server/start-broker.ts";
import { DATA_DIR, connect, machineOf } from "./crash-workload.ts";
import type { TestClient } from "./test-client.ts";

export const GROUP = "g";
export const SESSION_MS = 10_000;
export const HEARTBEAT_MS = 1_000;
const RESPONSE_TIMEOUT_MS = 3_000;
const RETRY_MS = 50;
const DISK_CALLS_MAX = 12;
const ATTEMPTS_MAX = 4_000;
/** Polling interval, shorter than one disk call. */
const SHORT_MS = 0.05;
const config = {
  "offsets.topic.num.partitions": 1,
  "group.consumer.session.timeout.ms": SESSION_MS,
  "group.consumer.min.session.timeout.ms": SESSION_MS,
  "group.consumer.heartbeat.interval.ms": HEARTBEAT_MS,
  "group.consumer.min.heartbeat.interval.ms": HEARTBEAT_MS,
  "group.consumer.assignment.interval.ms": 100,
  "log.retention.ms": -1,
} as const;

/** A member's own view of the partitions that it owns. */
export interface Owner {
  readonly name: string;
  /**
   * One session timeout after its last successful request was sent. After that, its partitions may
   * be reassigned.
   */
  readonly validUntilMs: number;
  has(partition: string): boolean;
}

/** Runs the broker, connects clients to it, and checks the invariants. */
export class GroupWorld {
  readonly sim: SimulatedRuntime;
  readonly random: SimulatedRandom;
  readonly owners = new Set<Owner>();
  /** The acknowledged values, by `topic-partition`. */
  readonly written = new Map<string, Set<string>>();
  readonly consumed = new Set<string>();
  /** The existing subscribed topics, by name. */
  readonly topics = new Map<string, { id: string; partitionCount: number }>();
  /** Topic names by id, including deleted topics. */
  readonly namesById = new Map<string, string>();
  readonly #committed = new Map<string, number>();
  isOver = false;
  /** Whether members have stopped pausing, crashing and leaving. */
  isCalm = false;
  crashes = 0;
  claims = 0;
  #machine;
  #broker: Broker | undefined;
  #lives = 0;

  constructor(seed: number) {
    this.sim = simulatedRuntime({ seed });
    this.random = new SimulatedRandom(`groups of ${seed}`);
    this.#machine = machineOf(this.sim, this.sim.node("broker").disk, "life 0");
  }

  get nowMs(): number {
    return this.sim.clock.nowMs();
  }

  async start(): Promise<void> {
    this.#broker = await startBroker({
      runtime: this.#machine,
      dataDir: DATA_DIR,
      host: this.#machine.name,
      insecureListen: true,
      config,
    });
  }

  /** Stops or crashes the broker, and starts a new process after a random delay. */
  async restart(how: "stop" | "crash"): Promise<void> {
    const broker = this.#broker;
    this.#broker = undefined;
    this.#lives += 1;
    let { disk } = this.#machine;
    if (how === "stop") {
      await broker?.close();
    } else {
      this.crashes += 1;
      await this.#waitForDiskCalls();
      this.#machine.crash();
      disk = disk.crash(this.random.fork(`crash ${this.#lives}`));
    }
    this.#machine = machineOf(this.sim, disk, `life ${this.#lives}`);
    await this.sim.clock.after(this.random.integer(2_000));
    await this.start();
  }

  /**
   * Waits for a few more disk calls, so that the crash tends to fall between a write and its sync.
   */
  async #waitForDiskCalls(): Promise<void> {
    const { disk } = this.#machine;
    const last = disk.callCount + 1 + this.random.integer(DISK_CALLS_MAX);
    for (let attempts = 0; disk.callCount < last && attempts < ATTEMPTS_MAX; attempts += 1) {
      await this.sim.clock.after(SHORT_MS);
    }
  }

  async stop(): Promise<void> {
    await this.#broker?.close();
  }

  async connect(): Promise<TestClient> {
    if (this.#broker === undefined) throw new Error("there is no broker");
    return this.withTimeout(connect(this.sim, this.#broker));
  }

  /** Rejects if the response does not arrive in time. */
  async withTimeout<Response>(response: Promise<Response>): Promise<Response> {
    const late = this.sim.clock.after(RESPONSE_TIMEOUT_MS).then(() => {
      throw new Error("no response in time");
    });
    return Promise.race([response, late]);
  }

  /** Retries `send` on a new connection until it returns a value. */
  async retryUntilDone<Response>(
    send: (client: TestClient) => Promise<Response | undefined>,
  ): Promise<Response> {
    for (;;) {
      try {
        const client = await this.connect();
        const response = await this.withTimeout(send(client));
        client.close();
        if (response !== undefined) return response;
      } catch (error) {
        if (error instanceof assert.AssertionError) throw error;
      }
      await this.sim.clock.after(RETRY_MS);
    }
  }

  /** Asserts that no other member with a valid session owns one of these partitions. */
  claimed(owner: Owner, partitions: Iterable<string>): void {
    if (owner.validUntilMs <= this.nowMs) return;
    for (const partition of partitions) {
      this.claims += 1;
      for (const other of this.owners) {
        if (other === owner || other.validUntilMs <= this.nowMs || !other.has(partition)) continue;
        assert.fail(`${owner.name} and ${other.name} both have ${partition} at ${this.nowMs}`);
      }
    }
  }

  /** Asserts that the committed offset of a partition never decreases. */
  committed(partition: string, offset: number, name: string): void {
    const before = this.#committed.get(partition) ?? 0;
    assert.ok(offset >= before, `${name} commits ${offset} of ${partition} after ${before}`);
    this.#committed.set(partition, offset);
  }

  get isAllConsumed(): boolean {
    return [...this.written.values()].every((values) =>
      [...values].every((value) => this.consumed.has(value)),
    );
  }
}
