import type { Broker, Controller } from "@naru/broker";
import { deferred, type Deferred } from "@naru/runtime";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import type { Machine } from "./machine.ts";

type Program = Broker | Controller;

export interface ClusterNodeOptions {
  readonly id: number;
  readonly port: number;
  readonly machine: Machine;
  readonly start: (machine: Machine) => Promise<Program>;
  /** Lets time pass in a virtual cluster. */
  readonly drive: <Result>(program: () => Promise<Result>) => Promise<Result>;
  readonly note: (event: string) => void;
}

/** A broker or the controller of a test's cluster, and what may befall it. */
export class ClusterNode {
  readonly id: number;
  readonly port: number;
  readonly #options: ClusterNodeOptions;
  #machine: Machine;
  #program: Program | undefined;
  #starting: Deferred<void> | undefined;
  #endFaults: (() => void)[] = [];
  #isPaused = false;
  #hasFailingDisk = false;
  /** Why it ended, when no fault of the test was the reason. */
  failure: unknown;

  constructor(options: ClusterNodeOptions) {
    this.#options = options;
    this.id = options.id;
    this.port = options.port;
    this.#machine = options.machine;
  }

  get isRunning(): boolean {
    return this.#program !== undefined;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Starts it again, with the port and the disk that it had. Rejects if it is killed meanwhile. */
  start(): Promise<void> {
    return this.#options.drive(() => this.begin());
  }

  /** The same inside a program that `run` drives already. */
  async begin(): Promise<void> {
    if (this.#program !== undefined) return;
    if (this.#starting !== undefined) return this.#starting.promise;
    const starting = (this.#starting = deferred());
    this.#options
      .start(this.#machine)
      .then((program) => {
        if (this.#starting === starting) this.#started(program);
      })
      .then(starting.resolve, starting.reject);
    await starting.promise.finally(() => {
      if (this.#starting === starting) this.#starting = undefined;
    });
  }

  #started(program: Program): void {
    this.#program = program;
    this.#note("started");
    program.closed.catch((error: unknown) => {
      if (this.#program !== program) return;
      this.#program = undefined;
      if (this.#endFaults.length === 0) this.failure = error;
      this.#note(`ended: ${String(error)}`);
    });
  }

  /** A clean stop: its partitions are led by others before it goes. */
  stop(): Promise<void> {
    return this.#options.drive(() => this.end());
  }

  async end(): Promise<void> {
    this.resume();
    // A failed start is told to its own caller.
    if (this.#starting !== undefined) await this.#starting.promise.catch(() => {});
    const program = this.#program;
    this.#program = undefined;
    this.#note("stopped");
    await program?.close().catch((error: unknown) => {
      if (this.#endFaults.length === 0) this.failure = error;
    });
  }

  /** As `kill -9`: nobody is told, and the disk keeps what was written. */
  async kill(): Promise<void> {
    this.#ended("killed", this.#machine.kill());
  }

  /** As `kill`, and what was not synced is gone. */
  async losePower(): Promise<void> {
    this.#ended("lost power", this.#machine.losePower());
  }

  /** Holds it as SIGSTOP does: it looks alive and does nothing. */
  pause(): void {
    this.#note("paused");
    this.#isPaused = true;
    this.#machine.pause();
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#note("resumed");
    this.#isPaused = false;
    this.#machine.resume();
  }

  /** Faults of its disk, until `heal`. */
  get disk(): NodeDisk {
    return {
      slow: (ms) => this.#fault(`its disk takes ${ms} ms longer`, (disk) => disk.slowBy(ms)),
      fill: () =>
        this.#fault("its disk is full", (disk) =>
          disk.failAt(({ kind }) => kind === "append" || kind === "writeAt", "ENOSPC"),
        ),
      fail: () => {
        this.#fault("its disk fails", (disk) => disk.failAt(() => true, "EIO"));
        this.#hasFailingDisk = true;
      },
    };
  }

  /** Ends its faults. A program on a failed disk is killed, since it may be about to stop. */
  heal(): void {
    if (this.#hasFailingDisk) this.#ended("got a working disk", this.#machine.kill());
    this.resume();
    for (const end of this.#endFaults.splice(0)) end();
  }

  #fault(what: string, begin: (disk: SimulatedDisk) => () => void): void {
    const { disk } = this.#machine;
    if (disk === undefined) {
      throw new TypeError("real files do not fail on demand: leave out dataDir.");
    }
    this.#note(what);
    this.#endFaults.push(begin(disk));
  }

  #ended(how: string, machine: Machine): void {
    this.#note(how);
    this.#starting?.reject(new Error(`${machine.name}: ${how} while it started.`));
    this.#starting = undefined;
    this.#program = undefined;
    this.#machine = machine;
    this.#endFaults = [];
    this.#isPaused = false;
    this.#hasFailingDisk = false;
  }

  #note(event: string): void {
    this.#options.note(`${this.#machine.name} ${event}`);
  }
}

/** What may befall a disk in memory. */
export interface NodeDisk {
  /** Syncs take so much longer. */
  slow(ms: number): void;
  /** Nothing more can be written. */
  fill(): void;
  /** Every call fails; a broker stops then. */
  fail(): void;
}
