import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { writeProperties } from "@naru/harness/brokers/settings";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";

/** A JSON output line of Kafka's verifiable producer or consumer. */
interface Event {
  readonly name: string;
  readonly timestamp: number;
  readonly partition: number;
  readonly value: string;
}

const RECORDS_PER_SECOND = 100;

/** Runs Kafka's verifiable producer with acks=all, and one consumer group per given protocol. */
export class JavaLoad implements Disposable {
  readonly #bootstrap: string;
  readonly #topic: string;
  readonly #commandConfig: string | undefined;
  readonly #producer: RunningProcess;
  readonly #groups: readonly {
    readonly child: RunningProcess;
    readonly consumedValues: Set<string>;
  }[];
  readonly #acknowledged: string[] = [];
  readonly #failures: Event[] = [];
  readonly #lastMs = new Map<number, number>();
  #gapMs = 0;

  constructor(
    bootstrap: string,
    topic: string,
    protocols: readonly ("classic" | "consumer")[],
    commandConfig?: string,
  ) {
    this.#commandConfig = commandConfig;
    this.#bootstrap = bootstrap;
    this.#topic = topic;
    const file = writeProperties(path.join(newDirectory("load"), "producer.properties"), {
      "enable.idempotence": "true",
      retries: 1_000_000,
      "delivery.timeout.ms": 3 * WAIT_TIMEOUT_MS,
      "max.block.ms": 3 * WAIT_TIMEOUT_MS,
    });
    if (commandConfig !== undefined) fs.appendFileSync(file, fs.readFileSync(commandConfig));
    const login = commandConfig === undefined ? "" : ` --command-config ${commandConfig}`;
    const argLine = `--throughput ${RECORDS_PER_SECOND} --repeating-keys 12 --command-config ${file}`;
    this.#producer = this.#run("VerifiableProducer", argLine, (event) => this.#onSent(event));
    this.#groups = protocols.map((protocol) => {
      const consumedValues = new Set<string>();
      const flags = `--verbose --enable-autocommit --group-id ${topic}-${protocol} --group-protocol ${protocol}${login}`;
      const child = this.#run("VerifiableConsumer", flags, ({ name, value }) => {
        if (name === "record_data") consumedValues.add(value);
      });
      return { child, consumedValues };
    });
  }

  /** Waits until more records are acknowledged and every group has consumed them. */
  async waitForProgress(): Promise<void> {
    const count = this.#acknowledged.length + RECORDS_PER_SECOND / 2;
    await eventually("more acknowledgements", () =>
      assert.ok(this.#acknowledged.length >= count, this.#producer.stderr),
    );
    await this.#untilRead([...this.#acknowledged]);
  }

  /** Returns the longest gap between acknowledgements on any partition since the previous call. */
  takeLongestGapMs(): number {
    const gapMs = this.#gapMs;
    this.#gapMs = 0;
    return gapMs;
  }

  /** Stops the producer, and checks that each record was acknowledged, stored once and consumed. */
  async finish(): Promise<number> {
    await this.waitForProgress();
    this.#producer.signal("SIGTERM");
    await this.#producer.exited;
    assert.deepEqual(this.#failures, []);
    await this.#untilRead(this.#acknowledged);
    this[Symbol.dispose]();
    const login =
      this.#commandConfig === undefined
        ? {}
        : fromProperties(fs.readFileSync(this.#commandConfig, "utf8"));
    await using kafka = new Kafka({ ...login, bootstrapServers: this.#bootstrap });
    const consumer = kafka.consumer({ topics: [this.#topic], autoOffsetReset: "earliest" });
    const stored: string[] = [];
    for await (const { value } of consumer.records({ until: "end" })) stored.push(String(value));
    assert.deepEqual(stored.toSorted(), this.#acknowledged.toSorted());
    return stored.length;
  }

  [Symbol.dispose](): void {
    this.#producer.signal("SIGKILL");
    for (const { child } of this.#groups) child.signal("SIGKILL");
  }

  async #untilRead(values: readonly string[]): Promise<void> {
    for (const { child, consumedValues } of this.#groups) {
      await eventually("all records in each group", () =>
        assert.ok(
          values.every((value) => consumedValues.has(value)),
          child.stderr,
        ),
      );
    }
  }

  #onSent(event: Event): void {
    const { name, timestamp, partition, value } = event;
    // The tool may attempt one more send while it closes its producer.
    const isClosing = /has been closed|closed while/.test(JSON.stringify(event));
    if (name === "producer_send_error" && !isClosing) this.#failures.push(event);
    if (name !== "producer_send_success") return;
    this.#acknowledged.push(value);
    this.#gapMs = Math.max(this.#gapMs, timestamp - (this.#lastMs.get(partition) ?? timestamp));
    this.#lastMs.set(partition, timestamp);
  }

  #run(tool: string, flags: string, onEvent: (event: Event) => void): RunningProcess {
    const main = `org.apache.kafka.tools.${tool} --bootstrap-server ${this.#bootstrap} --topic ${this.#topic} ${flags}`;
    return new RunningProcess("java", javaArgs(main.split(" "), { logLevel: "ERROR" }), {
      onLine: (line, stream) => {
        if (stream === "stdout" && line.startsWith("{")) onEvent(JSON.parse(line) as Event);
      },
    });
  }
}
