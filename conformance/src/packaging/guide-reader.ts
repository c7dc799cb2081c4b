import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { freePort } from "@naru/harness/ports";
import type { RunningProcess } from "@naru/harness/processes";
import {
  DEFAULT_ADDRESS,
  interrupt,
  type Project,
  readPage,
  runToEnd,
  start,
  waitForOutput,
} from "./manual-project.ts";
import { withLongWaits } from "./test-runner.ts";

const DEFAULT_REGISTRY = "localhost:8081";
const BROKER = "naru start --set group.initial.rebalance.delay.ms=0";

/** Does what the reader of one guide does, in an empty directory and with an empty broker. */
export class GuideReader implements AsyncDisposable {
  readonly #page: string;
  readonly #project: Project;
  readonly #registry: string;
  readonly #processes: RunningProcess[] = [];

  /** Creates a directory inside a project that has installed `naru`. */
  static async create(installed: Project, guide: string): Promise<GuideReader> {
    const cwd = path.join(installed.cwd, guide);
    const bootstrap = `localhost:${await freePort()}`;
    const config = path.join(cwd, "client.properties");
    fs.mkdirSync(cwd);
    fs.symlinkSync(path.join(installed.cwd, "node_modules"), path.join(cwd, "node_modules"));
    fs.writeFileSync(config, `bootstrap.servers=${bootstrap}\n`);

    const env = { ...installed.env, NARU_COMMAND_CONFIG: config };
    const project = { ...installed, cwd, env, bootstrap };
    const registry = `localhost:${await freePort()}`;
    return new GuideReader(readPage(`docs/guides/${guide}.md`), project, registry);
  }

  private constructor(page: string, project: Project, registry: string) {
    this.#page = page;
    this.#project = project;
    this.#registry = registry;
  }

  get bootstrap(): string {
    return this.#project.bootstrap;
  }

  /** Returns a code block of the guide, with the addresses of this reader's servers. */
  block(language: string, index = 0): string {
    const blocks = this.#page.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, "gms"));
    const text = Array.from(blocks).at(index)?.[1];
    assert.ok(text !== undefined, `the guide has no ${language} block with the index ${index}.`);

    return text
      .replaceAll(DEFAULT_ADDRESS, this.bootstrap)
      .replaceAll(DEFAULT_REGISTRY, this.#registry);
  }

  /** Returns the command in the guide's text that starts with `words`. */
  command(words: string): string {
    const index = this.#page.indexOf(`\`${words}`) + 1;
    assert.ok(index > 0, `the guide has no command that starts with ${words}.`);
    return this.#page.slice(index, this.#page.indexOf("`", index));
  }

  async startBroker(flags = "--memory"): Promise<void> {
    const port = this.bootstrap.split(":")[1];
    const hasRegistry = this.#page.includes(DEFAULT_REGISTRY);
    const registry = `--schema-registry --schema-registry-port=${this.#registry.split(":")[1]}`;

    const broker = this.start(`${BROKER} --port=${port} ${flags} ${hasRegistry ? registry : ""}`);
    await waitForOutput(broker, (text) => text.includes("Try in another terminal"));
  }

  save(file: string, text: string): void {
    const target = path.join(this.#project.cwd, file);
    fs.mkdirSync(path.dirname(target), { recursive: true });
    fs.writeFileSync(target, withLongWaits(text));
  }

  /** Runs commands that must all succeed, and returns their standard output. */
  run(commands: string): Promise<string> {
    return runToEnd(this.#project, `set -e\n${commands}`);
  }

  start(command: string): RunningProcess {
    const running = start(this.#project, command);
    this.#processes.push(running);
    return running;
  }

  /** Runs the commands after each `$` of the first shell block, and compares their output. */
  async followTranscript(): Promise<void> {
    const transcript = this.block("sh");
    const commands = transcript.match(/(?<=^\$ ).*/gm)!.join(" 2>&1\n");
    // On a busy machine, linger.ms can close a batch before the input ends.
    // The first partition of roundRobin is random.
    const shapeOf = (text: string): string =>
      text.replace(/closed by .*/, "").replaceAll(/(?<=^batch \d+ +partition )\d+/gm, "");

    const printed = await this.run(`${commands} 2>&1`);
    assert.equal(shapeOf(printed), shapeOf(transcript.replaceAll(/^\$ .*\n/gm, "")));
  }

  /** Runs a program that must exit by itself, by default the guide's first. */
  runProgram(program = this.block("ts")): Promise<string> {
    this.save("main.mts", program);
    return this.run("node main.mts");
  }

  /** Starts a program that runs until it gets a signal, by default the guide's first. */
  startService(program = this.block("ts")): RunningProcess {
    assert.doesNotMatch(program, /process\.once|once\(process/, "node --watch sends SIGINT twice.");
    this.save("main.mts", program);
    return this.start("node main.mts");
  }

  /** Returns the committed values of a topic, one per line. */
  valuesOf(topic: string): Promise<string> {
    return this.run(`naru consume ${topic} --from-beginning --exit-at-end`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const running of this.#processes.toReversed()) await interrupt(running);
  }
}

/** Waits for a service's output, and checks that it runs until SIGTERM and then exits cleanly. */
export async function expectOutput(service: RunningProcess, expected: string): Promise<void> {
  await waitForOutput(service, (text) => text.length >= expected.length);
  assert.ok(service.isRunning, service.output);

  service.signal("SIGTERM");
  const { code, stdout, stderr } = await service.finish();
  assert.deepEqual({ code, stdout }, { code: 0, stdout: expected }, stderr);
  assert.doesNotMatch(stderr, /\[NARU_/);
}
