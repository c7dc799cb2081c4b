import type { ShareConsumer, ShareRecord } from "@naru/client";
import type { Io } from "../../io.ts";
import { toolErrorText } from "../framework/tool.ts";
import type { MessageFormatter } from "../kafka-console-consumer/message-formatter.ts";

/** How records are printed and acknowledged, and when to stop. */
export interface PrintOptions {
  readonly formatter: MessageFormatter;
  readonly acknowledgement: "accept" | "release" | "reject";
  readonly rejectsOnError: boolean;
  readonly maxMessages: number;
  /** Maximum wait for a record, or undefined for no limit. */
  readonly timeoutMs: number | undefined;
  readonly signal: AbortSignal;
}

/** Prints records until a limit is reached. Throws only if a record cannot be formatted. */
export async function printRecords(
  consumer: ShareConsumer,
  options: PrintOptions,
  io: Io,
): Promise<void> {
  let count = 0;

  try {
    for await (const record of receive(consumer, options, io)) {
      count += 1;
      let { acknowledgement } = options;
      try {
        await io.write(options.formatter(record));
      } catch (error) {
        if (!options.rejectsOnError) throw error;
        io.err(`Error processing message, rejecting this message: ${toolErrorText(error)}`);
        acknowledgement = "reject";
      }

      // A record that was not printed must stay in the queue.
      if (io.outputEnded.aborted) break;
      void consumer[acknowledgement](record);
    }
  } finally {
    if (io.outputEnded.aborted) io.err("Unable to write to standard out, closing consumer.");
    await consumer.close();
    io.err(`Processed a total of ${count} messages`);
  }
}

/** Acquires no more than `maxMessages`, since each surplus record would lose a delivery attempt. */
async function* receive(
  consumer: ShareConsumer,
  { maxMessages, timeoutMs, signal }: PrintOptions,
  io: Io,
): AsyncGenerator<ShareRecord> {
  const limits = timeoutMs === undefined ? { signal } : { signal, timeoutMs };
  try {
    for (let remainingCount = maxMessages; remainingCount > 0;) {
      const records = await consumer.poll({ ...limits, maxRecords: remainingCount });
      if (records.length === 0 && timeoutMs !== undefined)
        throw new Error("org.apache.kafka.common.errors.TimeoutException");
      remainingCount -= records.length;
      yield* records;
    }
  } catch (error) {
    if (signal.aborted) return;
    io.err(`Error processing message, terminating consumer process: ${toolErrorText(error)}`);
  }
}
