import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { lastLines, RunningProcess } from "@naru/harness/processes";
import { pythonCommand } from "../runner/toolchains.ts";

/** The parameters of a copy job. */
export interface CopyJob {
  readonly bootstrap: string;
  readonly source: string;
  readonly target: string;
  readonly transactionTimeoutMs: number;
  readonly seed: number;
}

/**
 * Maximum number of restarts after a copier exits on its own, as it does in a long broker outage.
 */
const FAILURES_MAX = 40;
/** Records per transaction. A librdkafka transaction takes 100 ms regardless of its size. */
const JAVA_RECORDS = 300;
const LIBRDKAFKA_RECORDS = 1_000;

const pythonProgram = path.join(import.meta.dirname, "../../programs/transactions/copier.py");

const clientProgram = path.join(import.meta.dirname, "client-copier.ts");

/** Runs a program that copies a topic in transactions, and restarts it until it has finished. */
export class Copier {
  readonly name: string;
  /** Resolves when the copy is complete. Rejects after `FAILURES_MAX` failures. */
  readonly done: Promise<void>;
  isDone = false;
  kills = 0;
  /** Descriptions of the failures that `kill` did not cause. */
  readonly failures: string[] = [];
  readonly #command: string;
  readonly #argsFor: (restartCount: number) => string[];
  #process: RunningProcess | undefined;

  constructor(name: string, command: string, argsFor: (restartCount: number) => string[]) {
    this.name = name;
    this.#command = command;
    this.#argsFor = argsFor;
    this.done = this.#run();
    this.done.catch(() => undefined);
  }

  /** Sends SIGKILL. The program is restarted automatically. */
  kill(): void {
    if (this.#process?.isRunning !== true) return;
    this.kills += 1;
    this.#process.signal("SIGKILL");
  }

  async #run(): Promise<void> {
    for (;;) {
      const child = new RunningProcess(
        this.#command,
        this.#argsFor(this.kills + this.failures.length),
      );
      this.#process = child;
      const exit = await child.exited;
      if (exit.code === 0) {
        this.isDone = true;
        return;
      }
      if (exit.signal === "SIGKILL") continue;
      const last = lastLines(child.output, 1).trim();
      this.failures.push(`${this.name} ended with ${exit.code ?? exit.signal}: ${last}`);
      if (this.failures.length >= FAILURES_MAX) {
        throw new Error(`${this.name} ended ${FAILURES_MAX} times.\n${this.failures.join("\n")}`);
      }
    }
  }
}

/** Runs Apache Kafka's TransactionalMessageCopier on one partition, with transaction version 2. */
export function javaCopier(job: CopyJob, partition: number): Copier {
  const options = {
    "broker-list": job.bootstrap,
    "input-topic": job.source,
    "input-partition": partition,
    "output-topic": job.target,
    "consumer-group": `${job.target}-${partition}`,
    "transactional-id": `${job.target}-${partition}`,
    "transaction-size": JAVA_RECORDS,
    "transaction-timeout": job.transactionTimeoutMs,
  };
  const args = Object.entries(options).flatMap(([key, value]) => [`--${key}`, String(value)]);
  const main = ["org.apache.kafka.tools.TransactionalMessageCopier", ...args];
  const all = javaArgs([...main, "--enable-random-aborts", "--use-group-metadata"], {
    heap: "-Xmx128M",
    logLevel: "ERROR",
  });
  return new Copier(`the Java copier of partition ${partition}`, "java", () => all);
}

/** Copies all partitions with librdkafka, which uses transaction version 1. */
export function librdkafkaCopier(job: CopyJob): Copier {
  const { bootstrap, source, target, transactionTimeoutMs, seed } = job;
  return new Copier("the copier of librdkafka", pythonCommand, (restartCount) => [
    pythonProgram,
    bootstrap,
    source,
    target,
    target,
    target,
    String(LIBRDKAFKA_RECORDS),
    String(transactionTimeoutMs),
    String(seed + restartCount),
  ]);
}

/** Runs one member of a group of copiers that use Naru's client and share the partitions. */
export function clientCopier(job: CopyJob, member: number): Copier {
  const { bootstrap, source, target, transactionTimeoutMs, seed } = job;
  return new Copier(`member ${member} of our client`, process.execPath, (restartCount) => [
    "--conditions=@naru/source",
    clientProgram,
    bootstrap,
    source,
    target,
    `${target}-${member}`,
    String(transactionTimeoutMs),
    String(seed + restartCount),
  ]);
}

/** Copies all partitions with KafkaJS, which uses transaction version 1. */
export function kafkaJsCopier({
  bootstrap,
  source,
  target,
  transactionTimeoutMs,
}: CopyJob): Copier {
  const program = path.join(import.meta.dirname, "kafkajs-copier.ts");
  const args = [program, bootstrap, source, target, String(transactionTimeoutMs)];
  return new Copier("the copier of KafkaJS", process.execPath, () => args);
}
