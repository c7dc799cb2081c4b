import assert from "node:assert/strict";
import { kafkaHomeVariables } from "@naru/harness/apache-kafka/installation";
import { WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { naruCommand } from "@naru/harness/brokers/naru";
import { lastLines, output, run, RunningProcess, type RunOptions } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { PermanentError, until } from "@naru/harness/waiting";

/** Runs `naru` command lines in one working directory, with KAFKA_HOME set. */
export class CliSession implements AsyncDisposable {
  readonly directory = newDirectory("terminals");
  readonly #running: RunningProcess[] = [];
  readonly #options: RunOptions;

  constructor(kafkaVersion?: string) {
    this.#options = { cwd: this.directory, env: kafkaHomeVariables(kafkaVersion) };
  }

  /** Runs a command that must succeed, and returns its standard output. */
  run(line: string): Promise<string> {
    return output(naruCommand, line.split(" "), { ...this.#options, limitMs: WAIT_TIMEOUT_MS });
  }

  /** Runs a command that must exit with code 1, and returns its standard error. */
  async runExpectingFailure(line: string, env = this.#options.env ?? {}): Promise<string> {
    const { code, stdout, stderr } = await run(naruCommand, line.split(" "), {
      ...this.#options,
      env,
    });
    assert.equal(code, 1, stdout + stderr);
    return stderr;
  }

  launch(line: string, variables: Record<string, string> = {}): RunningProcess {
    const env = { ...this.#options.env, ...variables };
    const child = new RunningProcess(naruCommand, line.split(" "), { ...this.#options, env });
    this.#running.push(child);
    return child;
  }

  /** Starts a long-running command, and resolves when it has printed its startup message. */
  start(line: string, variables: Record<string, string> = {}): Promise<RunningProcess> {
    const child = this.launch(line, variables);
    return until(line, WAIT_TIMEOUT_MS, () => {
      if (!child.isRunning) throw new PermanentError(`${line}: ended.\n${lastLines(child.output)}`);
      assert.match(child.stdout, /other terminal/, child.stderr);
      return child;
    });
  }

  /** Returns the node ids of the quorum's leader and voters, from `naru quorum describe`. */
  quorum(controllers: string): Promise<{ readonly leaderId: number; readonly voters: number[] }> {
    return until("a leader", WAIT_TIMEOUT_MS, async () => {
      const text = await this.run(`quorum describe --json --controllers ${controllers}`);
      const { leaderId, members } = JSON.parse(text) as {
        leaderId: number;
        members: { nodeId: number; role: string }[];
      };
      const voters = members.filter(({ role }) => role !== "observer");
      return { leaderId, voters: voters.map(({ nodeId }) => nodeId) };
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#running.map(kill));
  }
}

/** Sends SIGINT and asserts that the command exits with code 0. */
export async function interrupt(child: RunningProcess): Promise<void> {
  child.signal("SIGINT");
  assert.equal((await child.exited).code, 0, child.output);
}

export async function kill(child: RunningProcess): Promise<void> {
  child.signal("SIGKILL");
  await child.exited;
}

/** Returns the process id that a command printed for the named node. */
export function pidOf({ stdout }: RunningProcess, name: string): number {
  const pid = new RegExp(`^${name} .* process (\\d+)`, "m").exec(stdout)?.[1];
  assert.ok(pid !== undefined, stdout);
  return Number(pid);
}
