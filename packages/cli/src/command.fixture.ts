// Test fixture for CLI commands: a complete broker on the simulated runtime, and an in-memory
// terminal. It uses no real ports, files or clock.
import assert from "node:assert/strict";
import { startBroker, startController, type Broker, type BrokerOptions } from "@naru/broker";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { clusterOf, Kafka, PublicAdmin } from "@naru/client/tools";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { escapeLine, escapeLines, type Io } from "./io.ts";
import { commands } from "./commands.ts";
import { kafkaTools } from "./kafka-tools/tool-table.ts";
import { parseArguments } from "./program.ts";
import type { Services } from "./services.ts";
import { failureText } from "./failure.ts";

const CHUNK_BYTES = 7;

export interface CommandResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export class CommandRig {
  readonly sim: SimulatedRuntime;
  readonly files = new Map<string, string>();
  /** The brokers created by `startCluster`, by node ID. */
  readonly brokers = new Map<number, Broker>();
  stop = new AbortController();
  /** Abort this to simulate a closed standard output. */
  readonly outputEnd = new AbortController();
  /** Whether commands see an interactive terminal. */
  isInteractive = false;
  /** Size of the chunks in which files are read. Raise it for a large file. */
  fileChunkBytes = CHUNK_BYTES;

  private constructor(sim: SimulatedRuntime) {
    this.sim = sim;
  }

  static async start(config: BrokerOptions["config"] = {}): Promise<CommandRig> {
    const sim = simulatedRuntime({ seed: 7 });
    const address = "listeners" in config ? {} : { host: "localhost", port: 9092 };
    await sim.run(startBroker({ runtime: sim, ...address, config }));
    return new CommandRig(sim);
  }

  /**
   * Starts a controller and one broker per letter of `racks`. Broker 1 listens on port 9092, broker
   * 2 on 9094, and so on.
   */
  static async startCluster(
    racks: string,
    hooks: Pick<HookedBrokerOptions, "testHooks"> = {},
  ): Promise<CommandRig> {
    const rig = new CommandRig(simulatedRuntime({ seed: 7 }));
    const { sim } = rig;
    const environment = { runtime: sim, host: "localhost" };
    const controller = { "node.id": 100, "default.replication.factor": 1 };
    await sim.run(startController({ ...environment, port: 9093, config: controller }));
    for (const [index, rack] of racks.split("").entries()) {
      const config = {
        "node.id": index + 1,
        "broker.rack": rack,
        "process.roles": "broker",
        "controller.quorum.bootstrap.servers": "localhost:9093",
        "offsets.topic.num.partitions": 2,
        "offsets.topic.replication.factor": 1,
      };
      const broker = startBroker({
        ...environment,
        ...hooks,
        port: 9092 + 2 * index,
        dataDir: `/broker-${index + 1}`,
        config,
      });
      rig.brokers.set(index + 1, await sim.run(broker));
    }
    return rig;
  }

  /** Runs `naru` with the given arguments, as main.ts does. */
  async naru(args: readonly string[], input = ""): Promise<CommandResult> {
    const terminal = new Terminal(input, this);
    const parsed = parseArguments(args, commands, {
      out: (text) => terminal.written.push(Buffer.from(text)),
      err: (text) => terminal.errors.push(text.trimEnd()),
    });
    if (typeof parsed === "number") return terminal.result(parsed);
    const run = await parsed.command.load();
    return this.#finish(terminal, () => run(parsed.options, this.#services(), terminal));
  }

  /** Runs `naru` with a command line that is split at spaces. */
  line(line: string, input = ""): Promise<CommandResult> {
    return this.naru(line.split(" "), input);
  }

  kafkaTopics(line: string): Promise<CommandResult> {
    return this.kafkaTool("kafka-topics", line);
  }

  /** Runs commands concurrently, started `apartMs` apart, and asserts that all of them succeed. */
  async together(
    lines: readonly string[],
    { apartMs }: { readonly apartMs: number },
  ): Promise<string[]> {
    const ready = await Promise.all(
      lines.map(async (line) => {
        const parsed = parseArguments(line.split(" "), commands, { out: () => {}, err: () => {} });
        assert.ok(typeof parsed !== "number", line);
        return { options: parsed.options, run: await parsed.command.load() };
      }),
    );
    const work = ready.map(async ({ options, run }, index) => {
      const terminal = new Terminal("", this);
      await this.sim.clock.after(index * apartMs);
      assert.equal(await run(options, this.#services(), terminal), 0);
      return terminal.result(0).out;
    });
    return this.sim.run(Promise.all(work));
  }

  /** Runs one of the Kafka-compatible tools. */
  async kafkaTool(
    name: keyof typeof kafkaTools,
    line: string | string[],
    input = "",
  ): Promise<CommandResult> {
    const terminal = new Terminal(input, this);
    const args = typeof line === "string" ? line.split(" ") : line;
    const tool = await kafkaTools[name]();
    return this.#finish(terminal, () => tool(line === "" ? [] : args, this.#services(), terminal));
  }

  async #finish(terminal: Terminal, run: () => Promise<number>): Promise<CommandResult> {
    try {
      return terminal.result(await this.sim.run(run()));
    } catch (error) {
      terminal.err(failureText(error));
      return terminal.result(1);
    }
  }

  #services(): Services {
    const text = (path: string): string => {
      const found = this.files.get(path);
      assert.ok(found !== undefined, `no file ${path}`);
      return found;
    };
    const own = { runtime: this.sim, logger: silentLogger };
    return {
      runtime: this.sim,
      connect: (bootstrapServers, { endpoints, ...options } = {}) =>
        Promise.resolve(clusterOf({ ...options, ...own, bootstrapServers }, endpoints)),
      kafka: (bootstrapServers, options) =>
        Promise.resolve(new Kafka({ ...options, ...own, bootstrapServers })),
      readFile: (path) => chunksOf(text(path), this.fileChunkBytes),
      readText: (path) => Promise.resolve(text(path)),
      stop: this.stop.signal,
      commandName: "naru",
    };
  }
}

/** Returns the prototype on which to mock an admin method. A subclass would keep a copy of it. */
export function ownerOf(method: string): PublicAdmin {
  const { prototype } = PublicAdmin;
  return Object.hasOwn(prototype, method)
    ? prototype
    : (Object.getPrototypeOf(prototype) as PublicAdmin);
}

class Terminal implements Io {
  readonly written: Uint8Array[] = [];
  readonly errors: string[] = [];
  readonly isStderrTty = false;
  readonly isInteractive: boolean;
  readonly input: AsyncIterable<Uint8Array>;
  readonly outputEnded: AbortSignal;

  constructor(input: string, { isInteractive, outputEnd }: CommandRig) {
    this.input = chunksOf(input);
    this.isInteractive = isInteractive;
    this.outputEnded = outputEnd.signal;
  }

  out(line: string): void {
    this.written.push(Buffer.from(`${escapeLine(line)}\n`));
  }

  err(line: string): void {
    this.errors.push(escapeLines(line));
  }

  write(bytes: Uint8Array): Promise<void> {
    this.written.push(bytes);
    return Promise.resolve();
  }

  progress(): void {}

  result(code: number): CommandResult {
    return {
      code,
      out: Buffer.concat(this.written).toString("latin1"),
      err: this.errors.join("\n"),
    };
  }
}

/** Yields the text in small chunks, so that lines span chunk boundaries. */
async function* chunksOf(text: string, chunkBytes = CHUNK_BYTES): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text, "latin1");
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    await Promise.resolve();
    yield bytes.subarray(at, at + chunkBytes);
  }
}
