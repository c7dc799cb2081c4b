import { Kafka, type ConsumerRecord, type NewTopic } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import type { Need } from "@naru/harness/prerequisites";
import { lastLines, type RunningProcess } from "@naru/harness/processes";
import { HopelessError, until } from "@naru/harness/waiting";
import type { Suite } from "../../runner/suite.ts";
import type { ArrangedBrokers } from "../arranged-brokers.ts";
import { runChecks } from "../own-checks.ts";

const PATIENCE_MS = 150_000;

/** A whole program of another project in a small scenario. `run` throws when that fails. */
export interface Program {
  /** The program with its version, and what it does. */
  readonly name: string;
  readonly needs: readonly Need[];
  run(scene: Scene): Promise<void>;
}

/** A scenario that `npm run conformance` has, too. It starts its own brokers. */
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

/** The brokers of a program, and our client for its input and output. */
export class Scene implements AsyncDisposable {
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

  /** Takes over the program's process, and ends the one before by `kill -9`. */
  async start(program: () => RunningProcess): Promise<void> {
    await this.#kill();
    this.#program = program();
  }

  /** Waits for a value. The end of the program ends the waiting. */
  async until<T>(what: string, look: () => Promise<T | undefined> | T | undefined): Promise<T> {
    try {
      return await until(what, PATIENCE_MS, () => {
        if (this.#program?.isRunning !== true) throw new HopelessError("the program has ended.");
        return look();
      });
    } catch (cause) {
      throw new Error(`${what}:\n${lastLines(this.#program?.output ?? "")}`, { cause });
    }
  }

  /** Waits until a topic has at least so many committed records, and returns them. */
  committed(topic: string, count: number): Promise<ConsumerRecord[]> {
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

/** `line 0` and so on. */
export function lines(from: number, to: number): string[] {
  return Array.from({ length: to - from }, (_, index) => `line ${from + index}`);
}
