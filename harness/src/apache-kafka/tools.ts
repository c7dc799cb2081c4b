import { type ProcessResult, run, RunningProcess } from "../processes.ts";
import { within } from "../waiting.ts";
import { driverFile, javaArgs } from "./installation.ts";

/** Main classes of Kafka's command-line tools, by script name. */
const toolClasses = {
  "kafka-topics": "org.apache.kafka.tools.TopicCommand",
  "kafka-configs": "kafka.admin.ConfigCommand",
  "kafka-console-producer": "org.apache.kafka.tools.ConsoleProducer",
  "kafka-console-consumer": "org.apache.kafka.tools.consumer.ConsoleConsumer",
  "kafka-groups": "org.apache.kafka.tools.GroupsCommand",
  "kafka-consumer-groups": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
  "kafka-share-groups": "org.apache.kafka.tools.consumer.group.ShareGroupCommand",
  "kafka-console-share-consumer": "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
  "kafka-producer-perf-test": "org.apache.kafka.tools.ProducerPerformance",
  "kafka-consumer-perf-test": "org.apache.kafka.tools.ConsumerPerformance",
  "kafka-e2e-latency": "org.apache.kafka.tools.EndToEndLatency",
  "kafka-verifiable-producer": "org.apache.kafka.tools.VerifiableProducer",
  "kafka-verifiable-consumer": "org.apache.kafka.tools.VerifiableConsumer",
  "kafka-share-consumer-perf-test": "org.apache.kafka.tools.ShareConsumerPerformance",
  "kafka-verifiable-share-consumer": "org.apache.kafka.tools.VerifiableShareConsumer",
  "kafka-dump-log": "org.apache.kafka.tools.DumpLogSegments",
  "kafka-features": "org.apache.kafka.tools.FeatureCommand",
  "kafka-metadata-quorum": "org.apache.kafka.tools.MetadataQuorumCommand",
  "kafka-get-offsets": "org.apache.kafka.tools.GetOffsetShell",
  "kafka-transactions": "org.apache.kafka.tools.TransactionsCommand",
  "kafka-delete-records": "org.apache.kafka.tools.DeleteRecordsCommand",
  "kafka-log-dirs": "org.apache.kafka.tools.LogDirsCommand",
  "kafka-storage": "kafka.tools.StorageTool",
  "kafka-acls": "org.apache.kafka.tools.AclCommand",
  "kafka-delegation-tokens": "org.apache.kafka.tools.DelegationTokenCommand",
  "kafka-leader-election": "org.apache.kafka.tools.LeaderElectionCommand",
  "kafka-reassign-partitions": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
  "kafka-cluster": "org.apache.kafka.tools.ClusterTool",
  "kafka-broker-api-versions": "org.apache.kafka.tools.BrokerApiVersionsCommand",
} as const;

export type ToolName = keyof typeof toolClasses;

const TOOL_LIMIT_MS = 45_000;

/** Runs Kafka's tools sequentially in one Java process, through Tools.java. */
export class KafkaTools implements Disposable {
  #driver: RunningProcess | undefined;
  #responsesRead = 0;
  #lastCall: Promise<unknown> = Promise.resolve();

  /** Runs a tool to completion. Does not throw if the tool fails. */
  async run(tool: ToolName, args: readonly string[], input = ""): Promise<ProcessResult> {
    return this.runClass(toolClasses[tool], args, input);
  }

  /** Runs a tool in a separate Java process, for tools that call System.exit. */
  async runInNewJvm(tool: ToolName, args: readonly string[]): Promise<ProcessResult> {
    return run("java", javaArgs([toolClasses[tool], ...args], { logLevel: "ERROR" }));
  }

  /** Runs any class that has a main method. */
  async runClass(name: string, args: readonly string[], input = ""): Promise<ProcessResult> {
    const result = this.#lastCall.then(() => this.#call(name, args, input));
    this.#lastCall = result.catch(() => undefined);
    return result;
  }

  /** Runs a tool and returns its standard output. Throws if the tool fails. */
  async output(tool: ToolName, args: readonly string[], input = ""): Promise<string> {
    const finished = await this.run(tool, args, input);
    if (finished.code === 0) return finished.stdout;
    throw new Error(
      `${tool} ${args.join(" ")}: exit code ${finished.code}, expected 0.\n${finished.stdout}${finished.stderr}`,
    );
  }

  async #call(name: string, args: readonly string[], input: string): Promise<ProcessResult> {
    const driver = this.#ensureDriver();
    driver.write(`${[name, input, ...args].map(encodeArgument).join(" ")}\n`);
    try {
      return await within(name, TOOL_LIMIT_MS, this.#response(driver));
    } catch (error) {
      // A call that hangs blocks the driver, so the next call needs a new process.
      driver.signal("SIGKILL");
      this.#driver = undefined;
      throw error;
    }
  }

  #ensureDriver(): RunningProcess {
    if (this.#driver?.isRunning !== true) {
      this.#driver = new RunningProcess("java", javaArgs([driverFile], { logLevel: "ERROR" }));
      this.#responsesRead = 0;
    }
    return this.#driver;
  }

  async #response(driver: RunningProcess): Promise<ProcessResult> {
    const lineIndex = this.#responsesRead;
    const line = await driver.line(lineIndex);
    this.#responsesRead += 1;
    const [code, out, err] = line.split(" ");
    return {
      code: Number(code),
      signal: null,
      stdout: decodeArgument(out),
      stderr: decodeArgument(err),
    };
  }

  [Symbol.dispose](): void {
    this.#driver?.signal("SIGKILL");
  }
}

/** Encodes an argument. The prefix preserves empty arguments. */
function encodeArgument(text: string): string {
  return `=${Buffer.from(text).toString("base64")}`;
}

function decodeArgument(text: string | undefined): string {
  return Buffer.from(text?.slice(1) ?? "", "base64").toString("utf8");
}
