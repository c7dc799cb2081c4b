import type { Runtime } from "@naru/runtime";
import type { SimulatedDisk, SimulatedNode, SimulatedRuntime } from "@naru/runtime/simulated";
import { sideOf, type Machine, type World } from "./machine.ts";

/** Simulated machines in virtual time, which advances only when all tasks are waiting. */
export class VirtualWorld implements World {
  readonly runtime: Runtime;
  readonly #sim: SimulatedRuntime;
  readonly #names = new Set<string>();
  readonly #blocked = new Set<string>();

  constructor(sim: SimulatedRuntime) {
    this.runtime = sim;
    this.#sim = sim;
  }

  machine(name: string): Machine {
    this.#names.add(name);
    this.#blockLinks();
    return new VirtualMachine(this.#sim.node(name));
  }

  block(from: string, to: string): void {
    this.#blocked.add(`${from} ${to}`);
    this.#blockLinks();
  }

  heal(): void {
    this.#blocked.clear();
    this.#sim.links.heal();
  }

  #blockLinks(): void {
    if (this.#blocked.size === 0) return;
    for (const from of this.#names) {
      for (const to of this.#names) {
        if (this.#blocked.has(`${sideOf(from)} ${sideOf(to)}`)) this.#sim.links.block(from, to);
      }
    }
  }
}

class VirtualMachine implements Machine {
  readonly #node: SimulatedNode;

  constructor(node: SimulatedNode) {
    this.#node = node;
  }

  get name(): string {
    return this.#node.name;
  }

  get runtime(): Runtime {
    return this.#node;
  }

  get disk(): SimulatedDisk {
    return this.#node.disk;
  }

  kill(): Machine {
    return new VirtualMachine(this.#node.kill());
  }

  losePower(): Machine {
    return new VirtualMachine(this.#node.losePower());
  }

  pause(): void {
    this.#node.pause();
  }

  resume(): void {
    this.#node.resume();
  }
}
