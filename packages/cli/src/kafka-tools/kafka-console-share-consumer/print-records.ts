import type { ShareConsumer, ShareRecord } from "@naru/client";
import type { Io } from "../../io.ts";
import { toolErrorText } from "../framework/tool.ts";
import { TIMEOUT_EXCEPTION } from "../kafka-console-consumer/consume-loop.ts";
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

/** Prints records, and returns the exit code. Throws only if a record cannot be formatted. */
export async function printRecords(
  consumer: ShareConsumer,
  options: PrintOptions,
  io: Io,
): Promise<number> {
  let count = 0;
  let exitCode = 0;
  const onError = (reason: string): void => {
    io.err(`Error processing message, terminating consumer process: ${reason}`);
    if (reason !== TIMEOUT_EXCEPTION) exitCode = 1;
  };

  try {
    for await (const record of receive(consumer, options, onError)) {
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
  return exitCode;
}

/** Acquires no more than `maxMessages`, since each surplus record would lose a delivery attempt. */
async function* receive(
  consumer: ShareConsumer,
  { maxMessages, timeoutMs, signal }: PrintOptions,
  onError: (reason: string) => void,
): AsyncGenerator<ShareRecord> {
  const limits = timeoutMs === undefined ? { signal } : { signal, timeoutMs };
  try {
    for (let remainingCount = maxMessages; remainingCount > 0;) {
      const records = await consumer.poll({ ...limits, maxRecords: remainingCount });
      if (records.length === 0 && timeoutMs !== undefined) throw new Error(TIMEOUT_EXCEPTION);
      remainingCount -= records.length;
      yield* records;
    }
  } catch (error) {
    if (!signal.aborted) onError(toolErrorText(error));
  }
}
