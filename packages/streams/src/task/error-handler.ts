import { describeThrown, reasonOf, toError } from "@naru/runtime";
import { bufferOf, headersOf } from "../bytes/bytes.ts";
import type { ErrorHandlerContext, FailureKind } from "../options/streams-options.ts";
import {
  NO_HEADERS,
  type InputRecord,
  type Origin,
  type RecordMetadata,
  type StreamRecord,
} from "../stream-record.ts";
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
  readonly #lastWarningMs = new Map<string, number>();
  readonly #sendSkipped: TaskHost["send"];

  /** `sendSkipped` sends the dead letter of a record for which the handler returns "continue". */
  constructor(host: TaskHost, taskId: string, sendSkipped = host.send) {
    this.#sendSkipped = sendSkipped;
    this.#host = host;
    this.#taskId = taskId;
  }

  drop(node: string, record: StreamRecord, reason?: string): void {
    this.#host.metrics["dropped-records-total"] += 1;
    if (reason !== undefined) this.#warnOfDrop(node, record, () => reason);
  }

  /** Calls the exception handler. Throws a StreamsError unless the handler returns "continue". */
  handle(kind: FailureKind, node: string, record: StreamRecord, thrown: unknown): void {
    // A downstream node already called the handler, or a store failed, which cannot be skipped.
    if (isStreamsError(thrown)) throw thrown;
    let error = toError(thrown);
    const handler = this.#host.settings[`${kind}ExceptionHandler`];
    let response: unknown;
    try {
      response =
        typeof handler === "string" ? handler : handler(error, this.#contextOf(node, record));
    } catch (handlerError) {
      error = toError(handlerError);
    }

    if (response === "continue") {
      this.#sendDeadLetter(record, thrown, this.#sendSkipped);
      this.drop(node, record);
      const { stackTraces } = this.#host;
      const reason = (): string => `${kind} failed: ${reasonOf(thrown)}${stackTraces.once(thrown)}`;
      return this.#warnOfDrop(node, record, reason);
    }
    this.#sendDeadLetter(record, thrown, this.#host.send);
    throw new StreamsError(
      codes[kind],
      `node ${node}: ${kind} of ${describeRecord(record)} failed: ` +
        `${reasonOf(error)}\nThe record is not committed and will be ` +
        `reprocessed at the next start. Fix the cause, or set ${kind}ExceptionHandler to ` +
        '"continue" and errorsDeadLetterQueueTopicName to keep skipped records.',
      { cause: error },
    );
  }

  #warnOfDrop(node: string, record: StreamRecord, reason: () => string): void {
    const { logger, nowMs } = this.#host;
    if (nowMs() < (this.#lastWarningMs.get(node) ?? -Infinity) + WARNING_INTERVAL_MS) return;

    this.#lastWarningMs.set(node, nowMs());
    logger.warn(`streams: node ${node} dropped ${describeRecord(record)}: ${reason()}`);
  }

  #contextOf(processorNodeId: string, { origin, ...record }: StreamRecord): ErrorHandlerContext {
    return { ...record, ...locationOf(origin), processorNodeId, taskId: this.#taskId };
  }

  /** Sends the bytes that the sub-topology read, with the error in headers (KIP-1034). */
  #sendDeadLetter(record: StreamRecord, thrown: unknown, send: TaskHost["send"]): void {
    const { origin, timestamp } = record;
    const topic = this.#host.settings.errorsDeadLetterQueueTopicName;
    if (topic === null) return;

    const error = describeThrown(thrown);
    const location = locationOf(origin) ?? { topic: null, partition: -1, offset: -1 };
    const exceptionHeaders = Object.entries({
      "__streams.errors.exception": error.name,
      "__streams.errors.message": error.message,
      "__streams.errors.stacktrace": error.stack,
      "__streams.errors.topic": location.topic,
      "__streams.errors.partition": String(location.partition),
      "__streams.errors.offset": String(location.offset),
    });

    const { key, value, headers: sourceHeaders } = rawRecordOf(origin);
    const headers = headersOf([...sourceHeaders, ...exceptionHeaders]);
    send({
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

function locationOf(origin: Origin | undefined): RecordMetadata | undefined {
  if (origin === undefined || origin.unmatched !== undefined) return undefined;
  return { topic: origin.topic, partition: origin.partition, offset: origin.offset };
}

function rawRecordOf(origin: Origin | undefined): Pick<InputRecord, "key" | "value" | "headers"> {
  if (origin?.unmatched === undefined)
    return origin?.input ?? { key: null, value: null, headers: NO_HEADERS };
  const { key, value } = origin.unmatched;
  return { key: bufferOf(key), value: bufferOf(value), headers: NO_HEADERS };
}

function describeRecord({ origin }: StreamRecord): string {
  if (origin === undefined) return "a punctuator's record";
  if (origin.unmatched !== undefined)
    return `the unmatched record of a join with timestamp ${origin.unmatched.timestamp}`;
  return `the record of topic ${origin.topic}, partition ${origin.partition}, offset ${origin.offset}`;
}
