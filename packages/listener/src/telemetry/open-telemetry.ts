import type { Attributes, Meter, Tracer } from "@opentelemetry/api";
import { hasOpenTelemetryProvider, openTelemetryApi } from "@naru/runtime/node";

type Api = typeof import("@opentelemetry/api");

/** The OpenTelemetry API with this package's tracer and meter. */
export interface OpenTelemetry {
  readonly api: Api;
  readonly tracer: Tracer;
  readonly meter: Meter;
}

const SCOPE = "@naru/listener";

/** The histogram bucket boundaries from the semantic conventions, in seconds. */
const DURATION_BUCKETS = [
  0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10,
];
export const durationOptions = {
  unit: "s",
  advice: { explicitBucketBoundaries: DURATION_BUCKETS },
} as const;

/** Returns undefined if the API is not installed or no SDK is set up, so tracing costs nothing. */
export function openTelemetry(): OpenTelemetry | undefined {
  if (!hasOpenTelemetryProvider()) return undefined;

  const api = openTelemetryApi(import.meta.url) as Api | undefined;
  if (api === undefined) return undefined;

  const tracer = api.trace.getTracer(SCOPE);
  const meter = api.metrics.getMeter(SCOPE);
  const hasSdk = !(tracer instanceof api.ProxyTracer) || meter !== api.createNoopMeter();
  return hasSdk ? { api, tracer, meter } : undefined;
}

/** Returns the attributes common to a topic's spans and metrics, per the Kafka conventions. */
export function messagingAttributes(operation: "send" | "process", topic: string): Attributes {
  return {
    "messaging.system": "kafka",
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    "messaging.destination.name": topic,
  };
}
