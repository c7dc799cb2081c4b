import assert from "node:assert/strict";
import * as fs from "node:fs";
import { output, RunningProcess, type RunOptions } from "../processes.ts";
import { until } from "../waiting.ts";
import { isIsolated } from "./isolation.ts";

/** Reserved for documentation by RFC 5737. */
const SUBNET = "192.0.2";
const BRIDGE = "switch";
const EXIT_LIMIT_MS = 30_000;

let bridgeCreation: Promise<void> | undefined;
let hostCount = 0;

/** Creates the bridge that connects the hosts to each other and to this process. */
async function createBridge(): Promise<void> {
  assert.ok(isIsolated(), "hosts can be created only in a program that spawnIsolated runs");

  const commands = [
    "link set lo up",
    `link add name ${BRIDGE} address 02:00:00:00:00:01 type bridge`,
    `address add ${SUBNET}.254/24 dev ${BRIDGE}`,
    `link set ${BRIDGE} up`,
  ];
  await output("ip", ["-batch", "-"], { input: commands.join("\n") });
}

/** A network namespace with its own address, processes and packet filter. */
export class Host implements AsyncDisposable {
  readonly address: string;
  /** An idle process that keeps the namespace alive. */
  readonly #holder: RunningProcess;

  private constructor(address: string, holder: RunningProcess) {
    this.address = address;
    this.#holder = holder;
  }

  static async create(): Promise<Host> {
    await (bridgeCreation ??= createBridge());
    const number = (hostCount += 1);

    const holder = new RunningProcess("unshare", ["--net", "sh", "-c", "echo; exec cat"]);
    await holder.line(0);
    const host = new Host(`${SUBNET}.${number}`, holder);

    const outside = [
      `link add name host${number} type veth peer name eth0 netns ${holder.pid}`,
      `link set host${number} master ${BRIDGE} up`,
    ];
    await output("ip", ["-batch", "-"], { input: outside.join("\n") });

    const inside = [
      "link set lo up",
      `address add ${host.address}/24 dev eth0`,
      "link set eth0 up",
    ];
    await host.#runScript(["ip", "-batch", "-"], inside);
    return host;
  }

  spawn(command: readonly string[], options: RunOptions = {}): RunningProcess {
    return new RunningProcess("nsenter", this.#nsenterArgs(command), options);
  }

  /**
   * Replaces the packet filter. It silently drops the IP packets from and to these addresses.
   * ARP still works, so a sender gets no error, as if the host were behind a router.
   */
  async drop(peers: Partial<Record<"from" | "to", readonly Host[] | "all">>): Promise<void> {
    const { from = [], to = [] } = peers;
    const chain = (hook: string, field: string, hosts: typeof from): string[] => [
      `add chain ip faults ${hook} { type filter hook ${hook} priority 0; }`,
      ...(hosts === "all" ? [`${SUBNET}.0/24`] : hosts.map(({ address }) => address)).map(
        (peer) =>
          `add rule ip faults ${hook} ip ${field} ${peer} ip ${field} != ${this.address} drop`,
      ),
    ];

    await this.#runScript(
      ["nft", "--file", "-"],
      [
        "flush ruleset",
        "add table ip faults",
        ...chain("input", "saddr", from),
        ...chain("output", "daddr", to),
      ],
    );
  }

  /** Removes the packet filter. */
  heal(): Promise<void> {
    return this.#runScript(["nft", "--file", "-"], ["flush ruleset"]);
  }

  /** Signals every process on the host, including the children of the spawned ones. */
  signal(signal: NodeJS.Signals): void {
    for (const pid of this.#processIds()) {
      try {
        process.kill(pid, signal);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
      }
    }
  }

  /** Kills every process on the host, and waits until all have exited. */
  async kill(): Promise<void> {
    await until(`the exit of the processes on ${this.address}`, EXIT_LIMIT_MS, () => {
      this.signal("SIGKILL");
      return this.#processIds().length === 0 || undefined;
    });
  }

  /** Cuts the host off and then kills its processes, so that no connection is reset. */
  async vanish(): Promise<void> {
    await this.drop({ from: "all", to: "all" });
    await this.kill();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    await this.#holder.finish();
  }

  #processIds(): number[] {
    const namespace = namespaceOf(this.#holder.pid);
    assert.ok(namespace !== undefined, `the namespace of ${this.address} no longer exists`);

    const pids = fs.readdirSync("/proc").map(Number).filter(Number.isInteger);
    return pids.filter((pid) => pid !== this.#holder.pid && namespaceOf(pid) === namespace);
  }

  async #runScript(command: readonly string[], lines: readonly string[]): Promise<void> {
    await output("nsenter", this.#nsenterArgs(command), { input: `${lines.join("\n")}\n` });
  }

  #nsenterArgs(command: readonly string[]): string[] {
    return ["--target", String(this.#holder.pid), "--net", ...command];
  }
}

/** Returns the network namespace of a process, or undefined if the process has exited. */
function namespaceOf(pid: number): string | undefined {
  try {
    return fs.readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return undefined;
  }
}
