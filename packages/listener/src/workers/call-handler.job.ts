import { causesOf, describeThrown, jobUrl, type Job } from "@naru/runtime";
import { holdDelayOf, isHold, isReject, throwIfFailure } from "../hold-and-reject.ts";
import type { Attempt, ListenerRecord } from "../listener-record.ts";

/** A few bytes travel as Latin-1 text, which costs a fraction of a transferred buffer. */
export type Bytes = Uint8Array<ArrayBuffer> | string | null;

/** A record in a form that structured clone can pass to a worker thread. */
export interface RecordForThread
  extends
    Omit<ListenerRecord, "headers" | "key" | "value" | "raw" | "signal">,
    Pick<Attempt, "attempt" | "deliveryCount" | "failure"> {
  readonly headers: readonly (readonly [name: string, value: Bytes])[];
  readonly raw: { readonly key: Bytes; readonly value: Bytes };
}

export interface HandlerInput {
  readonly moduleUrl: string;
  /**
   * Whether to return the handler's result. Otherwise it is dropped, as it may not be cloneable.
   */
  readonly isAnswer: boolean;
  readonly record: RecordForThread;
  /** The deserialized key and value, or undefined for a topic without serdes. */
  readonly decoded:
    | { readonly message: unknown; readonly key: unknown; readonly value: unknown }
    | undefined;
}

/** The handler's result or error. */
export type HandlerOutcome = { readonly answer: unknown } | { readonly thrown: SerializedError };

/** The handler's error, with the fields that structured clone would lose. */
export interface SerializedError {
  readonly kind: "hold" | "reject" | "error";
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  /** The messages of its causes, or "". */
  readonly causes: string;
  readonly delayMs: number | undefined;
}

type AnyFunction = (message: unknown, record: unknown) => unknown;

/** The loaded handlers of this thread, by module URL. */
const handlers = new Map<string, AnyFunction>();

/** Calls the default export of the user's module. Runs on a worker thread. */
export async function callHandler(
  { moduleUrl, isAnswer, record, decoded }: HandlerInput,
  context: { readonly signal: AbortSignal },
): Promise<HandlerOutcome> {
  const handler = handlers.get(moduleUrl) ?? (await defaultExportOf(moduleUrl));
  const raw = { key: bufferOf(record.raw.key), value: bufferOf(record.raw.value) };
  const pairs = record.headers.map(([name, value]) => [name, bufferOf(value)] as const);
  const headers = Object.assign(pairs, {
    get: (name: string) => pairs.findLast(([each]) => each === name)?.[1],
  });
  const { message, key, value } = decoded ?? { ...raw, message: raw.value?.toString() ?? "" };
  const handled = Object.assign(record, {
    raw,
    headers,
    key: asBuffer(key),
    value: asBuffer(value),
  });
  Object.defineProperty(handled, "signal", {
    enumerable: true,
    configurable: true,
    get: () => context.signal,
  });

  try {
    const result = await handler(asBuffer(message), handled);
    throwIfFailure(result);
    return { answer: isAnswer ? result : undefined };
  } catch (error) {
    return { thrown: serializeError(error) };
  }
}

function serializeError(error: unknown): SerializedError {
  const { name, message, stack } = describeThrown(error);
  const kind = isHold(error) ? "hold" : isReject(error) ? "reject" : "error";
  return {
    kind,
    name,
    message,
    stack,
    causes: causesOf(error, message),
    delayMs: holdDelayOf(error),
  };
}

export const callHandlerJob: Job<HandlerInput, Promise<HandlerOutcome>> = {
  moduleUrl: jobUrl("./call-handler.job.ts", import.meta.url),
  exportName: "callHandler",
  run: callHandler,
};

/** Preloads the module on a worker thread, so that the first record is not delayed. */
export const loadHandlerJob: Job<string, Promise<void>> = {
  ...callHandlerJob,
  exportName: "loadHandler",
  run: loadHandler,
};

export async function loadHandler(moduleUrl: string): Promise<void> {
  await defaultExportOf(moduleUrl);
}

async function defaultExportOf(moduleUrl: string): Promise<AnyFunction> {
  const { default: found } = (await import(/* webpackIgnore: true */ moduleUrl)) as {
    default?: unknown;
  };
  // TypeScript's CommonJS output nests the default export one level deeper.
  const handler = typeof found === "function" ? found : (found as { default?: unknown })?.default;
  if (typeof handler === "function") return handlers.getOrInsert(moduleUrl, handler as AnyFunction);
  throw new TypeError(`${moduleUrl} must export the handler function as its default export.`);
}

/** The buffer is not pooled, so that small and large values both fill their `ArrayBuffer`. */
function bufferOf(bytes: Bytes): Buffer | null {
  if (typeof bytes !== "string") return asBuffer(bytes);

  const buffer = Buffer.alloc(bytes.length);
  buffer.write(bytes, "latin1");
  return buffer;
}

/** A Buffer comes out of structured clone as a plain Uint8Array. */
function asBuffer<Value>(value: Value): Value extends Uint8Array ? Buffer : Value {
  type Result = Value extends Uint8Array ? Buffer : Value;
  if (!ArrayBuffer.isView(value)) return value as Result;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength) as Result;
}
