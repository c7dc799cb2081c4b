import type { Context } from "@opentelemetry/api";
import { diagnostics, type SendMessage } from "@naru/client";
import { durationOptions, messagingAttributes, openTelemetry } from "./open-telemetry.ts";

let isTraced = false;

/**
 * Creates a span for each record that any producer in this process sends from now on, and
 * propagates its context in the record's headers. Does nothing without OpenTelemetry.
 */
export function traceSends(): void {
  const telemetry = isTraced ? undefined : openTelemetry();
  if (telemetry === undefined) return;
  isTraced = true;
  const { api, tracer, meter } = telemetry;
  const duration = meter.createHistogram("messaging.client.operation.duration", durationOptions);
  const sentCounter = meter.createCounter("messaging.client.sent.messages", { unit: "{message}" });

  diagnostics["naru:client:send"].subscribe((message: SendMessage) => {
    // Another copy of this package, or another tracer, already traces this send.
    if (message.onSettled !== undefined) return;
    const { record, headers } = message;
    const topic = typeof record.topic === "string" ? record.topic : record.topic.name;
    const attributes = messagingAttributes("send", topic);

    const active = api.context.active();
    // A forwarded record keeps the trace context of its original producer.
    const parentContext = api.propagation.extract(api.ROOT_CONTEXT, record.headers, headerGetter);
    const creationContext = api.trace.getSpanContext(parentContext);
    const parent: Context = api.trace.getSpan(active) === undefined ? parentContext : active;

    const kind = creationContext === undefined ? api.SpanKind.PRODUCER : api.SpanKind.CLIENT;
    const links = creationContext === undefined ? [] : [{ context: creationContext }];
    const span = tracer.startSpan(`send ${topic}`, { kind, attributes, links }, parent);
    if (creationContext === undefined) {
      api.propagation.inject(api.trace.setSpan(active, span), headers, headerSetter);
    }

    message.onSettled = ({ partition, offset, durationMs, error }) => {
      const outcome = error === undefined ? {} : { "error.type": error.name };
      if (partition >= 0)
        span.setAttribute("messaging.destination.partition.id", String(partition));
      if (offset >= 0) span.setAttribute("messaging.kafka.offset", offset);
      if (error !== undefined) {
        span.setAttributes(outcome);
        span.setStatus({ code: api.SpanStatusCode.ERROR, message: error.message });
      }
      span.end();

      duration.record(durationMs / 1_000, { ...attributes, ...outcome });
      sentCounter.add(1, { ...attributes, ...outcome });
    };
  });
}

type Headers = SendMessage["record"]["headers"];

const headerGetter = {
  get: (headers: Headers, name: string) => pairsOf(headers).findLast(([key]) => key === name)?.[1],
  keys: (headers: Headers) => pairsOf(headers).map(([key]) => key),
};

function pairsOf(headers: Headers): [name: string, value: string][] {
  if (headers === undefined) return [];
  const pairs = Symbol.iterator in headers ? [...headers] : Object.entries(headers);
  return pairs.map(([name, value]) => [name, textOf(value)]);
}

function textOf(value: string | Uint8Array | null): string {
  if (value === null || typeof value === "string") return value ?? "";
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString();
}

const headerSetter = {
  set: (headers: SendMessage["headers"], name: string, value: string) => {
    headers.push([name, value]);
  },
};
