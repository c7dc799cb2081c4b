import type { SentRequest } from "@naru/connection";
import {
  codeOf,
  errorByCode,
  errors,
  isProtocolError,
  type ErrorName,
  type ProtocolError,
} from "@naru/protocol";
import { isError, toError } from "@naru/runtime";
import {
  KafkaJSError,
  KafkaJSConnectionClosedError,
  KafkaJSConnectionError,
  KafkaJSNonRetriableError,
  KafkaJSProtocolError,
  KafkaJSRequestTimeoutError,
} from "./error-classes.ts";
import { errorTexts, formerNames } from "./error-texts.ts";

/** Creates a protocol error, with KafkaJS's name and message where it has them. */
export function protocolError(nameOrCode: ErrorName | number): KafkaJSProtocolError {
  const errorName = typeof nameOrCode === "number" ? errorByCode(nameOrCode) : nameOrCode;
  // Applications check for INVALID_PRODUCER_EPOCH, which brokers return to KafkaJS's old API
  // versions.
  const name = errorName === "PRODUCER_FENCED" ? "INVALID_PRODUCER_EPOCH" : errorName;
  const { retriable, description } = errors[name];
  const message = errorTexts[name] ?? description;
  return new KafkaJSProtocolError({
    type: formerNames[name] ?? name,
    code: codeOf(name),
    retriable,
    message,
  });
}

/** Throws the first error among the entries of a response. */
export function throwFirstError(entries: readonly { readonly errorCode: number }[]): void {
  const failed = entries.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined) throw protocolError(failed.errorCode);
}

/**
 * Converts an error of Naru's client to KafkaJS's equivalent. Other errors are returned unchanged.
 */
export function translate(thrown: unknown): Error {
  const error = toError(thrown);
  if (error instanceof KafkaJSError) return error;
  if (isProtocolError(error)) return protocolErrorOf(error);
  switch (error.name) {
    case "TransactionError":
      return translate(error.cause);
    case "TimeoutError":
      return error.cause === undefined ? timeoutOf(error) : translate(error.cause);
    case "ConnectionError":
    case "TlsError":
      return connectionErrorOf(error);
    case "ClosedError":
    case "ConfigError":
      return new KafkaJSNonRetriableError(error);
    default:
      return error;
  }
}

/** Returns the last error in a chain of causes. */
export function rootCause(error: Error): Error {
  const seen = new Set<Error>();
  let root = error;
  for (; isError(root.cause) && !seen.has(root.cause); root = root.cause) seen.add(root);
  return root;
}

/** Converts a request's fields to the names used in KafkaJS's events and errors. */
export function requestFields(
  request: SentRequest,
): Omit<SentRequest, "createdAtMs" | "sentAtMs"> &
  Record<"createdAt" | "sentAt" | "pendingDuration", number> {
  const { createdAtMs: createdAt, sentAtMs: sentAt, ...unchangedFields } = request;
  const apiName =
    unchangedFields.apiName === "FindCoordinator" ? "GroupCoordinator" : unchangedFields.apiName;
  return { ...unchangedFields, apiName, createdAt, sentAt, pendingDuration: sentAt - createdAt };
}

function protocolErrorOf(error: ProtocolError): Error {
  const translated = protocolError(error.code);
  // Naru's message names the partition or the group, which KafkaJS's does not.
  translated.stack += `\n  Caused by: ${error.message}`;
  // This is the client's own size limit, and KafkaJS's message would attribute it to the server.
  if (error.code === "MESSAGE_TOO_LARGE" && isProtocolError(error.cause))
    translated.message = error.message;
  // Naru's message names the Kafka release that the request needs.
  if (error.code === "UNSUPPORTED_VERSION") translated.message += `: ${error.message}`;
  return translated;
}

function timeoutOf(error: Error & { request?: SentRequest }): Error {
  if (error.request === undefined) return new KafkaJSRequestTimeoutError(error);
  const fields = requestFields(error.request);
  const { apiName, apiKey, apiVersion } = fields;
  return new KafkaJSRequestTimeoutError(
    `Request ${apiName}(key: ${apiKey}, version: ${apiVersion}) timed out`,
    fields,
  );
}

function connectionErrorOf(error: Error & { broker?: string }): Error {
  const { broker } = error;
  if (broker === undefined) {
    return error.cause === undefined ? new KafkaJSConnectionError(error) : translate(error.cause);
  }
  if (error.cause === undefined) {
    const colon = broker.lastIndexOf(":");
    return new KafkaJSConnectionClosedError("Closed connection", {
      host: broker.slice(0, colon),
      port: Number(broker.slice(colon + 1)),
    });
  }
  const { message, code }: Error & { code?: string } = rootCause(error);
  if (code === "TIMEOUT") return new KafkaJSConnectionError("Connection timeout", { broker });
  // Node's error has no message when all addresses of a host name have failed.
  return new KafkaJSConnectionError(`Connection error: ${message || code}`, { broker, code });
}
