import type { Clock } from "../clock.ts";
import type { Crypto } from "../crypto.ts";
import type { Network } from "../network.ts";
import type { Random } from "../random.ts";
import type { Runtime } from "../runtime.ts";
import { singleThreadedCrypto } from "../node/node-crypto.ts";
import type { Workers } from "../workers.ts";
import { CrashError } from "./disk-faults.ts";
import { MachineClock } from "./machine-clock.ts";
import type { SimulatedDisk } from "./simulated-disk.ts";
import type { SimulatedNetwork } from "./simulated-network.ts";
import { SimulatedWorkers } from "./simulated-workers.ts";

export interface SimulatedNodeParts {
  readonly name: string;
  readonly clock: Clock;
  readonly network: SimulatedNetwork;
  readonly disk: SimulatedDisk;
  readonly random: Random;
}

/** One simulated machine, which is the runtime of the programs that run on it. */
export class SimulatedNode implements Runtime {
  readonly name: string;
  readonly clock: MachineClock;
  readonly crypto: Crypto = singleThreadedCrypto;
  readonly disk: SimulatedDisk;
  readonly network: Network;
  readonly random: Random;
  readonly workers: Workers;
  readonly #options: SimulatedNodeParts;

  constructor(options: SimulatedNodeParts) {
    this.#options = options;
    this.name = options.name;
    this.disk = options.disk;
    this.random = options.random;
    this.clock = new MachineClock(options.clock);
    this.network = guardedNetwork(() => this.clock.isOn, options);
    this.workers = new SimulatedWorkers({
      clock: this.clock,
      random: options.random.fork("workers"),
    });
  }

  /**
   * Crashes the machine. Its timers never fire, its peers see resets, and its disk calls fail.
   * Returns the rebooted machine, with the data that survived on its disk.
   */
  crash(): SimulatedNode {
    return this.#turnOff(() => this.disk.crash());
  }

  /** Like `crash`, but peers see no reset until the machine is running again. */
  losePower(): SimulatedNode {
    this.#options.network.unplug(this.name);
    return this.crash();
  }

  /** Simulates SIGSTOP. Timers and reads are suspended, but connections are still accepted. */
  pause(): void {
    this.clock.pause();
    this.#options.network.pause(this.name);
  }

  /** Resumes the timers and the network of a paused node. */
  resume(): void {
    this.#options.network.resume(this.name);
    this.clock.resume();
  }

  /** Simulates `kill -9` of the machine's programs. The disk keeps all written data. */
  kill(): SimulatedNode {
    return this.#turnOff(() => this.disk.kill());
  }

  #turnOff(disk: () => SimulatedDisk): SimulatedNode {
    this.clock.turnOff();
    this.#options.network.crash(this.name);
    const random = this.random.fork("after a crash");
    return new SimulatedNode({ ...this.#options, disk: disk(), random });
  }
}

function guardedNetwork(isOn: () => boolean, options: SimulatedNodeParts): Network {
  const network = options.network.host(options.name);
  const throwIfOff = (): void => {
    if (!isOn()) throw new CrashError(`${options.name}: the simulated machine is off.`);
  };
  return {
    async listen(address, accept) {
      throwIfOff();
      return network.listen(address, accept);
    },
    async connect(address, receiver) {
      throwIfOff();
      return network.connect(address, receiver);
    },
    addressesOf: (name) => network.addressesOf(name),
    canonicalHostName: () => network.canonicalHostName(),
    descriptorsMax: network.descriptorsMax,
  };
}
