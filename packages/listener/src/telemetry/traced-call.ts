import type { Attributes } from "@opentelemetry/api";
import { describeThrown, type Clock } from "@naru/runtime";
import type { Call } from "../attempts/attempts.ts";
import { recordsOf, type RawRecord } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";
import { holdDelayOf, isHold, throwIfFailure } from "../hold-and-reject.ts";
import {
  durationOptions,
  messagingAttributes,
  openTelemetry,
  type OpenTelemetry,
} from "./open-telemetry.ts";

interface TracingOptions {
  readonly clock: Clock;
  readonly observationEnabled: boolean;
  /** Returns the group that consumes a topic. Each retry topic has its own. */
  readonly groupOf: (topic: string) => string | undefined;
}

/** Wraps a handler call in a span, if OpenTelemetry is set up when the first record arrives. */
export function withTracing(call: Call, options: TracingOptions): Call {
  if (!options.observationEnabled) return call;
  let resolvedCall: Call | undefined;
  return (work) => {
    if (resolvedCall === undefined) {
      const telemetry = openTelemetry();
      resolvedCall = telemetry === undefined ? call : withSpans(call, telemetry, options);
    }
    return resolvedCall(work);
  };
}

/**
 * The span's parent is the producer's span, so one trace follows a record through all retry topics.
 * A batch's span has only links.
 */
function withSpans(call: Call, telemetry: OpenTelemetry, { clock, groupOf }: TracingOptions): Call {
  const { api, tracer, meter } = telemetry;
  const { propagation, trace, ROOT_CONTEXT, SpanKind, SpanStatusCode } = api;
  const duration = meter.createHistogram("messaging.process.duration", durationOptions);
  const consumed = meter.createCounter("messaging.client.consumed.messages", {
    unit: "{message}",
  });

  return (work) => {
    const records = recordsOf(work);
    const { topic, partition } = work.record;
    const groupId = groupOf(topic);
    const attributes: Attributes = {
      ...messagingAttributes("process", topic),
      ...(groupId === undefined ? {} : { "messaging.consumer.group.name": groupId }),
      ...(records.at(-1)!.partition === partition && {
        "messaging.destination.partition.id": String(partition),
      }),
    };
    const contexts = records.map((each) => propagation.extract(ROOT_CONTEXT, each, headerGetter));
    const links = contexts.flatMap((each) => {
      const context = trace.getSpanContext(each);
      return context === undefined ? [] : [{ context }];
    });
    const parent = records.length === 1 ? contexts[0]! : ROOT_CONTEXT;
    const spanAttributes = { ...attributes, ...recordAttributes(work, records) };
    const options = { kind: SpanKind.CONSUMER, attributes: spanAttributes, links };
    const span = tracer.startSpan(`process ${topic}`, options, parent);
    const beganMs = clock.monotonicMs();
    const newCount = countOnce(work, records);
    if (newCount > 0) consumed.add(newCount, attributes);

    const end = (outcome: Attributes = {}): void => {
      span.setAttributes(outcome);
      span.end();
      duration.record((clock.monotonicMs() - beganMs) / 1_000, { ...attributes, ...outcome });
    };
    return api.context.with(trace.setSpan(parent, span), async () => {
      try {
        const result = await call(work);
        throwIfFailure(result);
        end();
        return result;
      } catch (thrown) {
        const error = describeThrown(thrown);
        // A Hold only defers the record, so the span's status is not set to error.
        if (!isHold(thrown)) {
          span.recordException(error);
          span.setStatus({ code: SpanStatusCode.ERROR, message: error.message });
        }
        end(holdDelayOf(thrown) === undefined ? { "error.type": error.name } : {});
        throw thrown;
      }
    });
  };
}

/** Returns the number of records in their first handler call, and marks them as counted. */
function countOnce(work: Work, records: readonly RawRecord[]): number {
  const uncounted = (work.members ?? [work]).filter(({ isCounted }) => !isCounted);
  for (const each of uncounted) each.isCounted = true;

  return work.members === undefined ? uncounted.length * records.length : uncounted.length;
}

function recordAttributes({ attempt }: Work, records: readonly RawRecord[]): Attributes {
  const [record] = records;
  if (records.length !== 1 || record === undefined) {
    return { "naru.attempt": attempt, "messaging.batch.message_count": records.length };
  }
  const key = record.key?.toString();
  return {
    "naru.attempt": attempt,
    "messaging.kafka.offset": record.offset,
    // Binary keys are omitted, because they have no canonical string form.
    ...(key === undefined || key.includes("\uFFFD") ? {} : { "messaging.kafka.message.key": key }),
    ...(record.serializedValueSize < 0 ? { "messaging.kafka.message.tombstone": true } : {}),
  };
}

const headerGetter = {
  get: ({ headers }: RawRecord, name: string) => headers.get(name)?.toString(),
  keys: ({ headers }: RawRecord) => headers.map(([name]) => name),
};
