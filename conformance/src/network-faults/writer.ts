import { Kafka, type Producer } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { Ledger } from "../cluster/ledger.ts";
import { INPUT } from "./members.ts";

const SEND_INTERVAL_MS = 250;

/** Sends records to the input partition at a fixed rate, and enters their outcomes in a ledger. */
export class Writer implements AsyncDisposable {
  readonly ledger = new Ledger();
  lastSentValue = 0;
  readonly #kafka: Kafka;
  readonly #producer: Producer;
  readonly #timer: NodeJS.Timeout;

  constructor(bootstrapServers: string, acks: "all" | 1) {
    this.#kafka = new Kafka({ bootstrapServers, logger: silentLogger });
    this.#producer = this.#kafka.producer({ acks });
    // The outcome of a failed send stays unknown.
    this.#timer = setInterval(() => void this.#send().catch(() => {}), SEND_INTERVAL_MS);
  }

  /** Sends a last record, and returns its value when it is acknowledged. */
  async finish(): Promise<number> {
    clearInterval(this.#timer);
    await this.#send();
    return this.lastSentValue;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await this.#kafka.close({ timeoutMs: 0 });
  }

  async #send(): Promise<void> {
    const record = this.ledger.add("writer", INPUT, 1)[0]!;
    this.lastSentValue = Number(record.value);

    await this.#producer.send(record);
    this.ledger.setOutcome(record.value, "acknowledged");
  }
}
