import {
  NetworkError,
  type Clock,
  type Connection,
  type Network,
  type Receiver,
  type Runtime,
  type Timer,
} from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { CLIENTS, type Machine, type World } from "./machine.ts";

interface Disks {
  readonly keepsFiles: boolean;
  readonly writeBackMs?: number | undefined;
}

/** Machines that share this process, its clock and its loopback interface. */
export class RealWorld implements World {
  readonly runtime: Runtime;
  readonly #disks: Disks;
  /** Which machine listens on a port of this process, or connects from it. */
  readonly #ports = new Map<number, string>();
  readonly #blocked = new Set<string>();
  readonly #paused = new Set<string>();
  #waiting: (() => void)[] = [];

  constructor(runtime: Runtime, disks: Disks) {
    this.runtime = runtime;
    this.#disks = disks;
  }

  machine(name: string): Machine {
    const { clock, random } = this.runtime;
    const { keepsFiles, writeBackMs } = this.#disks;
    const disk = keepsFiles
      ? undefined
      : new SimulatedDisk({ clock, random: random.fork(`disk of ${name}`), writeBackMs });
    return new RealMachine(this, name, disk);
  }

  block(from: string, to: string): void {
    this.#blocked.add(`${from} ${to}`);
  }

  heal(): void {
    this.#blocked.clear();
    this.#goOn();
  }

  pause(name: string): void {
    this.#paused.add(name);
  }

  resume(name: string): void {
    this.#paused.delete(name);
    this.#goOn();
  }

  isPaused(name: string): boolean {
    return this.#paused.has(name);
  }

  /** Whether bytes from the program behind a port do not arrive. */
  isHeld(port: number, to: string): boolean {
    const from = this.#ports.get(port) ?? CLIENTS;
    return this.#paused.has(to) || this.#blocked.has(`${from} ${to}`);
  }

  canReach(from: string, port: number): boolean {
    const to = this.#ports.get(port) ?? CLIENTS;
    return !this.#blocked.has(`${from} ${to}`) && !this.#blocked.has(`${to} ${from}`);
  }

  /** Calls back when a fault has ended: whoever was held looks again. */
  onceHealed(callback: () => void): void {
    this.#waiting.push(callback);
  }

  belongs(port: number, name: string): void {
    this.#ports.set(port, name);
  }

  #goOn(): void {
    for (const callback of this.#waiting.splice(0)) callback();
  }
}

class RealMachine implements Machine {
  readonly name: string;
  readonly runtime: Runtime;
  readonly disk: SimulatedDisk | undefined;
  readonly #world: RealWorld;
  readonly #connections = new Set<Connection>();
  readonly #listeners = new Set<{ close(): Promise<void> }>();
  readonly #clock: MachineClock;
  #isOn = true;

  constructor(world: RealWorld, name: string, disk: SimulatedDisk | undefined) {
    this.#world = world;
    this.name = name;
    this.disk = disk;
    const { clock, crypto, disk: files, network, random, workers } = world.runtime;
    this.#clock = new MachineClock(clock, (callback) => this.#run(callback));
    this.runtime = {
      clock: this.#clock,
      crypto,
      disk: disk ?? files,
      network: this.#network(network),
      random,
      workers,
    };
  }

  kill(): Machine {
    return this.#off(this.disk?.kill());
  }

  losePower(): Machine {
    if (this.disk === undefined) {
      throw new TypeError(
        `${this.name}: real files cannot lose power. Leave out dataDir, or use kill().`,
      );
    }
    return this.#off(this.disk.crash());
  }

  #off(disk: SimulatedDisk | undefined): Machine {
    this.#isOn = false;
    this.#clock.release();
    for (const connection of this.#connections) connection.destroy();
    for (const listener of this.#listeners) void listener.close();
    return new RealMachine(this.#world, this.name, disk);
  }

  /** Runs what is due on this machine: now, when it goes on, or never. */
  #run(callback: () => void): void {
    if (!this.#isOn) return;
    if (!this.#world.isPaused(this.name)) callback();
    else this.#world.onceHealed(() => this.#run(callback));
  }

  #network(network: Network): Network {
    return {
      descriptorsMax: network.descriptorsMax,
      canonicalHostName: () => network.canonicalHostName(),
      listen: async (address, accept) => {
        const listener = await network.listen(address, (connection) => {
          this.#connections.add(connection);
          return this.#receiver(() => connection, accept(connection));
        });
        this.#world.belongs(listener.port, this.name);
        this.#listeners.add(listener);
        return listener;
      },
      connect: async (address, receiver) => {
        if (!this.#world.canReach(this.name, address.port)) {
          await this.runtime.clock.after(address.timeoutMs, address.signal);
          const place = `${address.host}:${address.port}`;
          throw new NetworkError(`${place}: no answer.`, { code: "TIMEOUT" });
        }
        const opening: { connection?: Connection } = {};
        const held = this.#receiver(() => opening.connection, receiver);
        const connection = await network.connect(address, held);
        if (!this.#isOn) connection.destroy();
        opening.connection = connection;
        this.#world.belongs(connection.localPort, this.name);
        this.#connections.add(connection);
        return connection;
      },
    };
  }

  #receiver(connection: () => Connection | undefined, receiver: Receiver): HeldReceiver {
    return new HeldReceiver(receiver, {
      isOn: () => this.#isOn,
      isHeld: () => {
        const port = connection()?.remotePort;
        return port !== undefined && this.#world.isHeld(port, this.name);
      },
      onceHealed: (callback) => this.#world.onceHealed(callback),
      ended: () => {
        const ended = connection();
        if (ended !== undefined) this.#connections.delete(ended);
      },
    });
  }
}

interface Holding {
  readonly isOn: () => boolean;
  readonly isHeld: () => boolean;
  readonly onceHealed: (callback: () => void) => void;
  readonly ended: () => void;
}

/** Hands bytes on, or keeps them while the link or the machine is held. */
class HeldReceiver implements Receiver {
  readonly #receiver: Receiver;
  readonly #holding: Holding;
  readonly #held: (() => void)[] = [];

  constructor(receiver: Receiver, holding: Holding) {
    this.#receiver = receiver;
    this.#holding = holding;
  }

  receiveInto(): Uint8Array | undefined {
    // What may be held must not lie where the receiver expects it.
    return undefined;
  }

  received(bytes: Uint8Array): void {
    if (!this.#isHeld()) this.#deliver(bytes);
    else {
      const copy = new Uint8Array(bytes);
      this.#hold(() => this.#deliver(copy));
    }
  }

  drained(): void {
    if (this.#holding.isOn()) this.#receiver.drained();
  }

  closed(error: NetworkError | undefined): void {
    const end = (): void => {
      this.#holding.ended();
      if (this.#holding.isOn()) this.#receiver.closed(error);
    };
    if (this.#isHeld()) this.#hold(end);
    else end();
  }

  #isHeld(): boolean {
    return this.#held.length > 0 || (this.#holding.isOn() && this.#holding.isHeld());
  }

  #hold(event: () => void): void {
    if (this.#held.length === 0) this.#holding.onceHealed(() => this.#goOn());
    this.#held.push(event);
  }

  #goOn(): void {
    if (this.#holding.isHeld()) {
      this.#holding.onceHealed(() => this.#goOn());
      return;
    }
    for (const event of this.#held.splice(0)) event();
  }

  #deliver(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length && this.#holding.isOn();) {
      const place = this.#receiver.receiveInto();
      if (place === undefined) {
        this.#receiver.received(bytes.subarray(at));
        return;
      }
      const part = bytes.subarray(at, at + place.length);
      place.set(part);
      this.#receiver.received(place.subarray(0, part.length));
      at += part.length;
    }
  }
}

/** The process's clock; what a machine that is off had scheduled does not happen. */
class MachineClock implements Clock {
  readonly #clock: Clock;
  readonly #run: (callback: () => void) => void;
  readonly #keepers = new Set<Timer>();

  constructor(clock: Clock, run: (callback: () => void) => void) {
    this.#clock = clock;
    this.#run = run;
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  schedule(delayMs: number, callback: () => void): Timer {
    return this.#clock.schedule(delayMs, () => this.#run(callback));
  }

  async after(delayMs: number, signal?: AbortSignal): Promise<void> {
    await this.#clock.after(delayMs, signal);
    await new Promise<void>((resolve) => this.#run(resolve));
  }

  keepAlive(): Timer {
    const keeper = this.#clock.keepAlive();
    this.#keepers.add(keeper);
    return {
      cancel: () => {
        this.#keepers.delete(keeper);
        keeper.cancel();
      },
    };
  }

  /** A killed program no longer keeps the process alive. */
  release(): void {
    for (const keeper of this.#keepers) keeper.cancel();
  }

  atEndOfTurn(callback: () => void): void {
    this.#clock.atEndOfTurn(() => this.#run(callback));
  }
}
