import { serdes, topic, type Kafka, type ProducerOptions, type SendError } from "@naru/client";
import type { Findings } from "../checkers.ts";
import { readAll, type WorkloadContext, type Workload } from "./workload.ts";

const TOPIC = "failed-sends";
const MESSAGE_BYTES_MAX = 1_000;
const SENDS_PER_PRODUCER = 20;

const shortTimeouts = { requestTimeoutMs: 1_000, deliveryTimeoutMs: 3_000, maxBlockMs: 1_000 };
const variants: readonly ProducerOptions[] = [
  shortTimeouts,
  { ...shortTimeouts, retries: 1 },
  { ...shortTimeouts, acks: "1" },
  { retries: 0 },
];

/**
 * Producers whose sends often fail: they have short timeouts or few retries, send oversized
 * records, abort their signals, and close with sends in flight. Some values have an asynchronous
 * serde. A record is in the log only if its error allows for that.
 */
export class FailedSends implements Workload {
  readonly topics = [{ name: TOPIC, configs: { "max.message.bytes": `${MESSAGE_BYTES_MAX}` } }];
  readonly #context: WorkloadContext;
  /** By the value of the record. */
  readonly #errors = new Map<string, Pick<SendError, "message" | "mayHaveBeenWritten">>();
  #sentCount = 0;

  constructor(context: WorkloadContext) {
    this.#context = context;
  }

  async run(): Promise<void> {
    const { cluster, faultsEnded } = this.#context;
    await using kafka = cluster.kafka("writer");
    while (!faultsEnded.aborted) await this.#runProducer(kafka);
  }

  async check(kafka: Kafka): Promise<Findings> {
    const written = new Set((await readAll(kafka, TOPIC)).map(({ value }) => value));
    return [...this.#errors].flatMap(([value, { message, mayHaveBeenWritten }]) => {
      if (mayHaveBeenWritten === undefined) return [`send error without a verdict: ${message}`];
      return !mayHaveBeenWritten && written.has(value)
        ? [`denied write: ${value}: ${message}`]
        : [];
    });
  }

  async #runProducer(kafka: Kafka): Promise<void> {
    const { clock, random } = this.#context.cluster.sim;
    const producer = kafka.producer(variants[random.integer(variants.length)]);
    const text = serdes.string;
    const slowText: typeof text = {
      ...text,
      serialize: (value) => clock.after(random.integer(20)).then(() => Buffer.from(value)),
    };
    const plainTopic = topic(TOPIC, { key: text, value: text });
    const slowTopic = topic(TOPIC, { key: text, value: slowText });

    for (let count = 0; count < SENDS_PER_PRODUCER; count += 1) {
      if (random.integer(2) === 0) await clock.after(random.integer(1_000));
      this.#sentCount += 1;
      const value = `f${this.#sentCount}`;
      const key = random.integer(10) === 0 ? value.padEnd(MESSAGE_BYTES_MAX) : value;
      const record = { topic: random.integer(3) === 0 ? slowTopic : plainTopic, key, value };

      const deadline = new AbortController();
      if (random.integer(2) === 0) clock.schedule(random.integer(30), () => deadline.abort());

      producer.send(record, { signal: deadline.signal }).catch((error: SendError) => {
        // A copy, because the application acts on the error as it is now.
        this.#errors.set(value, { ...error, message: error.message });
      });
    }

    await producer.close({ timeoutMs: random.integer(20) });
  }
}
