import type { Consumer, ConsumerRecord } from "@naru/client";
import { toError } from "@naru/runtime";
import { readRecords, type StopConditions } from "../../consume/read-records.ts";
import type { Io } from "../../io.ts";
import { toolErrorText } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import type { MessageFormatter } from "./message-formatter.ts";

export interface ConsumeLoopOptions {
  readonly consumer: Consumer;
  readonly formatter: MessageFormatter;
  /** -1 means no limit. */
  readonly maxMessages: number;
  /** Infinity means no timeout. */
  readonly timeoutMs: number;
  readonly skipsErrors: boolean;
  readonly services: Services;
  readonly io: Io;
}

/** The error that Kafka's tools print after --timeout-ms. */
export const TIMEOUT_EXCEPTION = "org.apache.kafka.common.errors.TimeoutException";

/** One run of the tool. Prints records until a limit is reached, a signal arrives or it fails. */
export class ConsumeLoop {
  readonly #options: ConsumeLoopOptions;
  #count = 0;
  #formatError: Error | undefined;

  constructor(options: ConsumeLoopOptions) {
    this.#options = options;
  }

  /** Returns the exit code. Throws only if a record cannot be formatted. */
  async run(): Promise<number> {
    const { consumer, io } = this.#options;
    const reason = await this.#read();
    if (reason !== undefined) {
      io.err(`Error processing message, terminating consumer process: ${reason}`);
    }
    if (io.outputEnded.aborted) io.err("Unable to write to standard out, closing consumer.");
    await consumer.close();
    io.err(`Processed a total of ${this.#count} messages`);
    if (this.#formatError !== undefined) throw this.#formatError;
    return reason === undefined || reason === TIMEOUT_EXCEPTION ? 0 : 1;
  }

  /** Consumes until a stop condition. Returns the error that Kafka's tool would log, if any. */
  async #read(): Promise<string | undefined> {
    const { consumer, maxMessages, timeoutMs, services, io } = this.#options;
    const stopConditions: StopConditions = {
      clock: services.runtime.clock,
      countMax: maxMessages === -1 ? Number.POSITIVE_INFINITY : maxMessages,
      idleMs: timeoutMs,
      signals: [services.stop, io.outputEnded],
    };
    try {
      const reason = await readRecords(consumer, stopConditions, (records) => this.#write(records));
      return reason === "idle" ? TIMEOUT_EXCEPTION : undefined;
    } catch (error) {
      return toolErrorText(error);
    }
  }

  /** Prints records until one cannot be formatted. As in Kafka's tool, that record is counted. */
  async #write(records: readonly ConsumerRecord[]): Promise<number> {
    const { consumer, formatter, skipsErrors, io } = this.#options;

    const parts: Uint8Array[] = [];
    let processedCount = 0;
    for (const record of records) {
      processedCount += 1;
      try {
        parts.push(formatter(record));
      } catch (error) {
        if (!skipsErrors) {
          this.#formatError = toError(error);
          consumer.stop();
          break;
        }
        io.err(`Error processing message, skipping this message: ${toolErrorText(error)}`);
      }
    }

    this.#count += processedCount;
    await io.write(Buffer.concat(parts));
    return io.outputEnded.aborted ? 0 : processedCount;
  }
}
