import { jobUrl, describeThrown, type Job } from "@naru/runtime";
import { isHold, isReject } from "../hold-and-reject.ts";
import type { Attempt, ListenerRecord } from "../listener-record.ts";

type Bytes = Uint8Array<ArrayBuffer> | null;

/** A record on its way to a thread: what structured clone can carry. */
export interface RecordForThread
  extends
    Omit<ListenerRecord, "headers" | "key" | "value" | "raw" | "signal">,
    Pick<Attempt, "attempt" | "deliveryCount" | "failure"> {
  readonly headers: readonly (readonly [name: string, value: Bytes])[];
  readonly raw: { readonly key: Bytes; readonly value: Bytes };
}

export interface HandlerInput {
  readonly moduleUrl: string;
  /** Whether what the handler returns is wanted: not everything can leave a thread. */
  readonly isAnswer: boolean;
  readonly record: RecordForThread;
  /** What the topic's serdes have made of it; undefined for a topic that is known by its name. */
  readonly decoded:
    | { readonly message: unknown; readonly key: unknown; readonly value: unknown }
    | undefined;
}

/** What came of a call. */
export type HandlerOutcome = { readonly answer: unknown } | { readonly thrown: Thrown };

/** What the handler threw, with what structured clone would lose. */
export interface Thrown {
  readonly kind: "hold" | "reject" | "error";
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
}

type AnyFunction = (message: unknown, record: unknown) => unknown;

/** Calls the default export of the user's module, on a thread. */
export async function callHandler(
  { moduleUrl, isAnswer, record, decoded }: HandlerInput,
  signal: AbortSignal,
): Promise<HandlerOutcome> {
  const handler = await defaultExportOf(moduleUrl);
  const raw = { key: asBuffer(record.raw.key), value: asBuffer(record.raw.value) };
  const pairs = record.headers.map(([name, value]) => [name, asBuffer(value)] as const);
  const headers = Object.assign(pairs, {
    get: (name: string) => pairs.findLast(([each]) => each === name)?.[1],
  });
  const { message, key, value } = decoded ?? { ...raw, message: raw.value?.toString() ?? "" };
  const handled = { ...record, raw, headers, signal, key: asBuffer(key), value: asBuffer(value) };
  try {
    const answer = await handler(asBuffer(message), handled);
    return { answer: isAnswer ? answer : undefined };
  } catch (error) {
    const { name, message: text, stack } = describeThrown(error);
    const kind = isHold(error) ? "hold" : isReject(error) ? "reject" : "error";
    return { thrown: { kind, name, message: text, stack } };
  }
}

export const callHandlerJob: Job<HandlerInput, Promise<HandlerOutcome>> = {
  moduleUrl: jobUrl("./call-handler.job.ts", import.meta.url),
  exportName: "callHandler",
  run: callHandler,
};

/** Loads the module on a thread, so that the first record need not wait for it. */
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
  // What TypeScript compiles to CommonJS has its default export one level further down.
  const handler = typeof found === "function" ? found : (found as { default?: unknown })?.default;
  if (typeof handler === "function") return handler as AnyFunction;
  throw new TypeError(`${moduleUrl} must export the handler function as its default export.`);
}

/** A Buffer comes out of structured clone as a plain Uint8Array. */
function asBuffer<Value>(value: Value): Value extends Uint8Array ? Buffer : Value {
  type Result = Value extends Uint8Array ? Buffer : Value;
  if (!ArrayBuffer.isView(value)) return value as Result;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength) as Result;
}
