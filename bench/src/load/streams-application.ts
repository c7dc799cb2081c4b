import { type Consumer, type Kafka, type RecordOf, serdes, topic } from "@naru/client";
import { describeFailure, type Exit, RunningProcess } from "@naru/harness/processes";

const LIMIT_MS = 900_000;

const textTopic = (name: string) => topic(name, { key: serdes.string, value: serdes.string });

export type CommandLine = readonly [command: string, ...args: string[]];

/**
 * A streams application in its own process. The program prints a line when its tasks are running,
 * and closes at the end of its standard input.
 */
export class StreamsApplication {
  readonly process: RunningProcess;
  readonly #commandLine: CommandLine;

  private constructor(commandLine: CommandLine) {
    const [command, ...args] = commandLine;
    this.process = new RunningProcess(command, args, { limitMs: LIMIT_MS });
    this.#commandLine = commandLine;
  }

  /** Starts the process, and waits until its tasks are running. */
  static async start(commandLine: CommandLine): Promise<StreamsApplication> {
    const application = new StreamsApplication(commandLine);
    await application.process.line(0);
    return application;
  }

  /** Closes the application cleanly. Throws if it has failed. */
  async close(): Promise<void> {
    await this.#expectExit(({ code }) => code === 0);
  }

  /** Kills the process with SIGKILL. Throws if it had already exited. */
  async kill(): Promise<void> {
    this.process.signal("SIGKILL");
    await this.#expectExit(({ signal }) => signal === "SIGKILL");
  }

  async #expectExit(isExpected: (exit: Exit) => boolean): Promise<void> {
    const finished = await this.process.finish();
    const [command, ...args] = this.#commandLine;
    if (!isExpected(finished)) throw new Error(describeFailure(command, args, finished));
  }
}

/** Returns a consumer of an output topic's committed records, from the first one. */
export function outputConsumer(
  kafka: Kafka,
  name: string,
): Consumer<RecordOf<ReturnType<typeof textTopic>>> {
  return kafka.consumer({
    topics: [textTopic(name)],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
}

/** Returns the sum of the last count of each key in an output topic. */
export async function sumOfCounts(kafka: Kafka, name: string, keyPrefix = ""): Promise<number> {
  await using consumer = outputConsumer(kafka, name);
  const counts = new Map<string, number>();
  for await (const { key, value } of consumer.records({ until: "end" }))
    if (key!.startsWith(keyPrefix)) counts.set(key!, Number(value));
  return counts.values().reduce((sum, count) => sum + count, 0);
}
