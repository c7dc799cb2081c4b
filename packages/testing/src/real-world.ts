import {
  NetworkError,
  type ConnectAddress,
  type Connection,
  type Network,
  type Receiver,
  type Runtime,
} from "@naru/runtime";
import { MachineClock, SimulatedDisk } from "@naru/runtime/simulated";
import { BufferingReceiver, withBufferedWrites } from "./held-connection.ts";
import { CLIENTS, sideOf, type Machine, type World } from "./machine.ts";
import { ProcessFiles } from "./process-files.ts";

const CONNECT_RETRY_MS = 20;

interface DiskOptions {
  readonly usesRealFiles: boolean;
  readonly writeBackMs?: number | undefined;
}

/** Machines that share this process, its clock and its loopback interface. */
export class RealWorld implements World {
  readonly runtime: Runtime;
  readonly #diskOptions: DiskOptions;
  /** The machine that owns each listening or outgoing port. */
  readonly #ports = new Map<number, string>();
  readonly #blockedLinks = new Set<string>();
  #healCallbacks: (() => void)[] = [];

  constructor(runtime: Runtime, diskOptions: DiskOptions) {
    this.runtime = runtime;
    this.#diskOptions = diskOptions;
  }

  machine(name: string): Machine {
    const { clock, random } = this.runtime;
    const { usesRealFiles, writeBackMs } = this.#diskOptions;
    const disk = usesRealFiles
      ? undefined
      : new SimulatedDisk({ clock, random: random.fork(`disk of ${name}`), writeBackMs });
    return new RealMachine(this, name, disk);
  }

  block(from: string, to: string): void {
    this.#blockedLinks.add(`${from} ${to}`);
  }

  heal(): void {
    this.#blockedLinks.clear();
    this.notifyHealed();
  }

  /** Whether traffic is blocked between two ends, given as machine names or ports. */
  isBlocked(from: string | number, to: string | number): boolean {
    if (this.#blockedLinks.size === 0) return false;
    const side = (end: string | number): string =>
      sideOf(typeof end === "string" ? end : (this.#ports.get(end) ?? CLIENTS));
    return this.#blockedLinks.has(`${side(from)} ${side(to)}`);
  }

  /** Calls `callback` when any fault ends. The caller must recheck whether it is still blocked. */
  onceHealed(callback: () => void): void {
    this.#healCallbacks.push(callback);
  }

  registerPort(port: number, name: string): void {
    this.#ports.set(port, name);
  }

  /** Notifies the `onceHealed` callbacks that a fault has ended. */
  notifyHealed(): void {
    for (const callback of this.#healCallbacks.splice(0)) callback();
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
  readonly #files: ProcessFiles;

  constructor(world: RealWorld, name: string, disk: SimulatedDisk | undefined) {
    this.#world = world;
    this.name = name;
    this.disk = disk;
    const { clock, crypto, disk: files, network, random, workers } = world.runtime;
    this.#clock = new MachineClock(clock);
    this.#files = new ProcessFiles(files);
    this.runtime = {
      clock: this.#clock,
      crypto,
      disk: disk ?? this.#files.disk,
      network: this.#network(network),
      random,
      workers,
    };
  }

  kill(): Machine {
    return this.#powerOff(this.disk?.kill());
  }

  losePower(): Machine {
    if (this.disk === undefined) {
      throw new TypeError(
        `${this.name}: power loss cannot be simulated on real files. Omit dataDir, or use kill().`,
      );
    }
    return this.#powerOff(this.disk.crash());
  }

  pause(): void {
    this.#clock.pause();
  }

  resume(): void {
    this.#clock.resume();
    this.#world.notifyHealed();
  }

  #powerOff(disk: SimulatedDisk | undefined): Machine {
    this.#clock.turnOff();
    this.#files.kill();
    for (const connection of this.#connections) connection.destroy();
    for (const listener of this.#listeners) void listener.close();
    return new RealMachine(this.#world, this.name, disk);
  }

  /** Waits while the link is blocked, like TCP retransmitting its SYN. */
  async #untilReachable({ host, port, timeoutMs, signal }: ConnectAddress): Promise<void> {
    const deadlineMs = this.#clock.monotonicMs() + timeoutMs;
    while (this.#world.isBlocked(this.name, port) || this.#world.isBlocked(port, this.name)) {
      if (this.#clock.monotonicMs() >= deadlineMs) {
        throw new NetworkError(`${host}:${port}: no answer.`, { code: "TIMEOUT" });
      }
      await this.#clock.after(CONNECT_RETRY_MS, signal);
    }
  }

  #network(network: Network): Network {
    return {
      descriptorsMax: network.descriptorsMax,
      addressesOf: (name) => network.addressesOf(name),
      canonicalHostName: () => network.canonicalHostName(),
      listen: async (address, accept) => {
        const listener = await network.listen(address, (connection) => {
          this.#connections.add(connection);
          const bufferedConnection = withBufferedWrites(connection, {
            isBlocked: () => this.#world.isBlocked(this.name, connection.remotePort),
            onceHealed: (callback) => this.#world.onceHealed(callback),
          });
          return this.#receiver(() => connection, accept(bufferedConnection));
        });
        this.#world.registerPort(listener.port, this.name);
        this.#listeners.add(listener);
        return listener;
      },
      connect: async (address, receiver) => {
        await this.#untilReachable(address);
        const opening: { connection?: Connection } = {};
        const bufferingReceiver = this.#receiver(() => opening.connection, receiver);
        const connection = await network.connect(address, bufferingReceiver);
        if (!this.#clock.isOn) connection.destroy();
        opening.connection = connection;
        this.#world.registerPort(connection.localPort, this.name);
        this.#connections.add(connection);
        return connection;
      },
    };
  }

  #receiver(connection: () => Connection | undefined, receiver: Receiver): BufferingReceiver {
    return new BufferingReceiver(receiver, {
      isMachineOn: () => this.#clock.isOn,
      isBlocked: () => {
        const port = connection()?.remotePort;
        return (
          this.#clock.isPaused || (port !== undefined && this.#world.isBlocked(port, this.name))
        );
      },
      onceHealed: (callback) => this.#world.onceHealed(callback),
      onClosed: () => {
        const ended = connection();
        if (ended !== undefined) this.#connections.delete(ended);
      },
    });
  }
}
