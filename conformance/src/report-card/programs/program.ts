import { Kafka, type ConsumerRecord, type NewTopic } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { lastLines, type RunningProcess } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import type { Suite } from "../../runner/suite.ts";
import type { ArrangedBrokers } from "../arranged-brokers.ts";
import { runChecks } from "../own-checks.ts";

const TIMEOUT_MS = 150_000;

/** A small end-to-end scenario for a third-party application. `run` throws on failure. */
export interface Program {
  /** The application's name and version, and the behaviour under test. */
  readonly name: string;
  readonly needs: readonly Prerequisite[];
  run(context: ProgramContext): Promise<void>;
}

/** Wraps a conformance suite as a `Program`. The suite starts its own brokers. */
export function programOf(name: string, suite: Suite): Program {
  return {
    name,
    needs: suite.needs,
    async run({ brokers }) {
      const { cases, output } = await runChecks(suite, brokers);
      if (Object.values(cases).includes("failed")) throw new Error(output);
    },
  };
}

/** The brokers for an application, and a Naru client that writes its input and reads its output. */
export class ProgramContext implements AsyncDisposable {
  readonly brokers: ArrangedBrokers;
  readonly kafka: Kafka;
  #program: RunningProcess | undefined;

  constructor(brokers: ArrangedBrokers) {
    this.brokers = brokers;
    this.kafka = new Kafka({ bootstrapServers: brokers.bootstrap(), logger: silentLogger });
  }

  async createTopics(...topics: readonly NewTopic[]): Promise<void> {
    await this.kafka.admin().createTopics(topics);
  }

  /** Kills the previous process with SIGKILL, if there is one, and starts a new one. */
  async start(program: () => RunningProcess): Promise<void> {
    await this.#kill();
    this.#program = program();
  }

  /** Polls until a value is available. Fails immediately if the application exits. */
  async until<T>(
    description: string,
    probe: () => Promise<T | undefined> | T | undefined,
  ): Promise<T> {
    try {
      return await until(description, TIMEOUT_MS, () => {
        if (this.#program?.isRunning !== true) throw new PermanentError("the program has ended.");
        return probe();
      });
    } catch (cause) {
      throw new Error(`${description}:\n${lastLines(this.#program?.output ?? "")}`, { cause });
    }
  }

  /** Waits until a topic has at least `count` committed records, and returns them. */
  waitForCommitted(topic: string, count: number): Promise<ConsumerRecord[]> {
    return this.until(`${count} records in ${topic}`, async () => {
      await using consumer = this.kafka.consumer({
        topics: [topic],
        autoOffsetReset: "earliest",
        isolationLevel: "read_committed",
      });
      const records: ConsumerRecord[] = [];
      for await (const record of consumer.records({ until: "end" })) records.push(record);
      return records.length >= count ? records : undefined;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#kill();
    await this.kafka.close();
  }

  async #kill(): Promise<void> {
    this.#program?.signal("SIGKILL");
    await this.#program?.exited;
  }
}

/** Returns the strings `line N` for N in [from, to). */
export function lines(from: number, to: number): string[] {
  return Array.from({ length: to - from }, (_, index) => `line ${from + index}`);
}
