import { describeThrown, toError } from "@naru/runtime";
import { headersOf } from "../bytes/bytes.ts";
import type { ErrorHandlerContext, FailureKind } from "../options/streams-options.ts";
import type { StreamRecord } from "../stream-record.ts";
import { isStreamsError, StreamsError } from "../streams-error.ts";
import type { TaskHost } from "./task-host.ts";

const codes = {
  deserialization: "DESERIALIZATION_FAILED",
  processing: "PROCESSING_FAILED",
  production: "PRODUCTION_FAILED",
} as const;
/** Minimum interval between a node's warnings about dropped records. The metric counts them all. */
const WARNING_INTERVAL_MS = 10_000;

/** Handles a task's failed and dropped records, such as one that cannot be deserialized. */
export class TaskErrorHandler {
  readonly #host: TaskHost;
  readonly #taskId: string;
  readonly #warnedMs = new Map<string, number>();

  constructor(host: TaskHost, taskId: string) {
    this.#host = host;
    this.#taskId = taskId;
  }

  drop(node: string, record: StreamRecord, reason: string): void {
    const { metrics, logger, nowMs } = this.#host;
    metrics["dropped-records-total"] += 1;
    if (nowMs() < (this.#warnedMs.get(node) ?? -Infinity) + WARNING_INTERVAL_MS) return;
    this.#warnedMs.set(node, nowMs());
    logger.warn(`streams: node ${node} dropped ${subjectOf(record)}: ${reason}`);
  }

  /** Calls the exception handler. Throws a StreamsError unless the handler returns "continue". */
  handle(kind: FailureKind, node: string, record: StreamRecord, thrown: unknown): void {
    // A downstream node already called the handler, or a store failed, which cannot be skipped.
    if (isStreamsError(thrown)) throw thrown;
    let error = toError(thrown);
    const handler = this.#host.settings[`${kind}ExceptionHandler`];
    this.#sendDeadLetter(record, thrown);
    try {
      const response =
        typeof handler === "string" ? handler : handler(error, this.#contextOf(node, record));
      if (response === "continue")
        return this.drop(node, record, `${kind} failed: ${describeThrown(thrown).message}`);
    } catch (ofHandler) {
      error = toError(ofHandler);
    }
    throw new StreamsError(
      codes[kind],
      `node ${node}: ${kind} of ${subjectOf(record)} failed: ` +
        `${describeThrown(error).message}\nThe record is not committed and will be ` +
        `reprocessed at the next start. Fix the cause, or set ${kind}ExceptionHandler to ` +
        '"continue" and errorsDeadLetterQueueTopicName to keep skipped records.',
      { cause: error },
    );
  }

  #contextOf(processorNodeId: string, { origin, ...record }: StreamRecord): ErrorHandlerContext {
    const place = origin && {
      topic: origin.topic,
      partition: origin.partition,
      offset: origin.offset,
    };
    return { ...record, ...place, processorNodeId, taskId: this.#taskId };
  }

  /** Sends the bytes that the sub-topology read, with the error in headers (KIP-1034). */
  #sendDeadLetter(record: StreamRecord, thrown: unknown): void {
    const { origin, timestamp } = record;
    const topic = this.#host.settings.errorsDeadLetterQueueTopicName;
    if (topic === null) return;
    const error = describeThrown(thrown);
    const place = origin ?? { topic: null, partition: -1, offset: -1, input: undefined };
    const ofError = Object.entries({
      "__streams.errors.exception": error.name,
      "__streams.errors.message": error.message,
      "__streams.errors.stacktrace": error.stack,
      "__streams.errors.topic": place.topic,
      "__streams.errors.partition": String(place.partition),
      "__streams.errors.offset": String(place.offset),
    });
    const { key, value, headers: own } = place.input ?? { key: null, value: null, headers: [] };
    const headers = headersOf([...own, ...ofError]);
    this.#host.send({
      topic,
      partition: undefined,
      key,
      value,
      timestamp: timestamp < 0 ? undefined : timestamp,
      headers,
      record,
      isDeadLetter: true,
    });
  }
}

function subjectOf({ origin }: StreamRecord): string {
  if (origin === undefined) return "a punctuator's record";
  return `the record of topic ${origin.topic}, partition ${origin.partition}, offset ${origin.offset}`;
}
