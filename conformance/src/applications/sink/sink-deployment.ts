import assert from "node:assert/strict";
import * as path from "node:path";
import type { Admin } from "@naru/client";
import { lastLines, RunningProcess, type Exit } from "@naru/harness/processes";
import { PermanentError, until, within } from "@naru/harness/waiting";
import { assertNoWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import { sinkOptions } from "../../../../examples/postgres-sink/src/sink.ts";

const WAIT_MS = 60_000;
const program = path.join(import.meta.dirname, "sink-process.ts");

/** The running sink processes. Names such as static-a-1 and static-a-2 are one static member. */
export class SinkDeployment implements AsyncDisposable {
  readonly #admin: Admin;
  readonly #args: readonly string[];
  readonly #sinks = new Map<string, RunningProcess>();
  readonly #knownMemberIds = new Set<string>();

  constructor(admin: Admin, { url, bootstrap }: { url: string; bootstrap: string }) {
    this.#admin = admin;
    this.#args = ["--conditions=@naru/source", program, url, bootstrap];
  }

  get output(): string {
    return [...this.#sinks.values()].map((sink) => sink.output).join("");
  }

  /** Starts a sink, and waits until it has partitions. */
  async start(name: string): Promise<void> {
    this.#sinks.set(name, new RunningProcess(process.execPath, [...this.#args, name]));

    // Apache Kafka keeps the client id of a replaced static member, so only the member id changes.
    await this.until(`the assignment of ${name}`, async () => {
      const [group] = await this.#admin.describeConsumerGroups([sinkOptions.groupId]);
      const member = group!.members.find(
        ({ memberId, groupInstanceId, clientId, assignment }) =>
          name.startsWith(groupInstanceId ?? clientId) &&
          !this.#knownMemberIds.has(memberId) &&
          assignment.length > 0,
      );
      if (member !== undefined) this.#knownMemberIds.add(member.memberId);
      return member !== undefined;
    });
  }

  async stop(name: string): Promise<void> {
    assert.deepEqual(await this.#end(name, "SIGTERM"), { code: 0, signal: null });
  }

  async kill(name: string): Promise<void> {
    await this.#end(name, "SIGKILL");
  }

  /** Waits for a condition, and fails immediately if a sink exits. */
  async until(description: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const attempt = async (): Promise<true | undefined> => {
      for (const [name, sink] of this.#sinks)
        if (!sink.isRunning) throw new PermanentError(`${name} exited.\n${lastLines(sink.output)}`);
      return (await isMet()) || undefined;
    };
    await until(description, WAIT_MS, attempt, { intervalMs: 50 });
  }

  /** Waits until the group has committed this many records. */
  untilCommitted(recordCount: number): Promise<void> {
    return this.until(`${recordCount} committed records`, async () => {
      const committed = await this.#admin.listConsumerGroupOffsets(sinkOptions.groupId);
      return committed.reduce((sum, { offset }) => sum + offset, 0) >= recordCount;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#sinks.keys()].map((name) => this.kill(name)));
  }

  async #end(name: string, signal: NodeJS.Signals): Promise<Exit> {
    const sink = this.#sinks.get(name)!;
    sink.signal(signal);
    const exit = await within(`the exit of ${name}`, WAIT_MS, sink.exited);
    this.#sinks.delete(name);

    assertNoWarnings(sink.output, UNCODED_WARNINGS);
    return exit;
  }
}
