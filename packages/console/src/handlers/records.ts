import type { ProducerRecord } from "@naru/client";
import { loadJsonText } from "@naru/schema-registry/tools";
import { formats, type Formats, type RecordDetail, type RecordLocation } from "../api.ts";
import type { HandlerContext } from "../handler-context.ts";
import { CALL_TIMEOUT } from "../caller.ts";
import { httpError, type Input } from "../input.ts";
import { requireLeaders } from "../require-leaders.ts";
import { fetchChunk } from "../records/fetch-chunk.ts";
import type { FullRecord } from "../records/record-details.ts";
import { topicSubjects } from "./schemas.ts";

/** Bounds the console's memory use. The topic's own size limit still applies. */
export const RECORD_BYTES_MAX = 16 * 1_048_576;

export function formatsOf(input: Input): Formats {
  return {
    keyFormat: input.choice("keyFormat", formats),
    valueFormat: input.choice("valueFormat", formats),
  };
}

export async function record(call: HandlerContext): Promise<RecordDetail> {
  const { shown, headers, raw } = await readRecord(call);
  const { deadLetterOrigin } = await import("../records/dead-letter-origin.ts");
  return {
    ...shown,
    headers,
    deadLetter: deadLetterOrigin(call.input.recordLocation(), raw.headers),
  };
}

export async function produce(call: HandlerContext): Promise<RecordLocation> {
  const { input } = call;
  const encoding = input.choice("encoding", ["text", "raw", "hex"]);
  const bytesOf = (name: string): string | Buffer | null => {
    const text = input.textOrNull(name);
    if (text === null || encoding !== "hex") return text;
    const digits = text.replace(/\s/g, "");
    if (/[^\da-f]/i.test(digits) || digits.length % 2 === 1)
      throw httpError(400, `The ${name} is not valid hex, expected pairs such as 00 ff.`);
    return Buffer.from(digits, "hex");
  };

  const draft = {
    topic: input.text("topic"),
    partition: input.optionalInteger("partition"),
    key: bytesOf("key"),
    value: bytesOf("value"),
    headers: input.pairs("headers"),
  };
  return send(call, encoding === "text" ? await withSchemas(call, draft) : draft);
}

/** Serializes the key and the value with the topic's latest schemas, if it has any. */
async function withSchemas(call: HandlerContext, draft: ProducerRecord): Promise<ProducerRecord> {
  const schemas = await topicSubjects(call);
  if (Object.keys(schemas).length === 0) return draft;

  const encode = (await loadJsonText()).jsonRecordEncoder(call.registry!.rest, schemas);
  return encode(draft);
}

/** Produces an exact copy of a record to the same partition, from its undecoded bytes. */
export async function produceAgain(call: HandlerContext): Promise<RecordLocation> {
  const { topic, partition } = call.input.recordLocation();
  const {
    shown,
    raw: { key, value, headers },
  } = await readRecord(call);
  if (headers.length < shown.headerCount)
    throw httpError(
      400,
      `The record has ${shown.headerCount} headers, which is more than the console can copy.`,
    );
  return send(call, {
    topic,
    partition,
    key,
    value,
    headers: headers.map((header) => [header.key, header.value] as const),
  });
}

async function readRecord({
  input,
  caller,
  filterWorkers,
  signal,
}: HandlerContext): Promise<FullRecord> {
  const location = input.recordLocation();
  const range = { partition: location.partition, low: location.offset, high: location.offset + 1 };
  const chunk = await fetchChunk(caller.kafka, {
    topic: location.topic,
    range,
    maxBytes: 1,
    signal,
  });

  const request = {
    ...formatsOf(input),
    topic: location.topic,
    mode: "text",
    filter: "",
    keeps: "whole",
    limit: 1,
  } as const;
  const { opened, warnings } = await (await filterWorkers()).filter(request, chunk, signal);
  if (opened !== undefined) return opened;

  throw httpError(
    404,
    warnings[0] ??
      `${location.topic}-${location.partition} has no record at offset ${location.offset}: it may have been deleted.`,
  );
}

async function send({ caller }: HandlerContext, outgoing: ProducerRecord): Promise<RecordLocation> {
  // Validate first, since a producer would auto-create the topic or wait for the partition.
  const { partitions } = await caller.admin.describeTopic(outgoing.topic, CALL_TIMEOUT);
  const { length } = partitions;
  if ((outgoing.partition ?? 0) >= length)
    throw httpError(400, `The partition is ${outgoing.partition}, expected 0 to ${length - 1}.`);
  requireLeaders(
    outgoing.topic,
    partitions.filter(({ partition }) => partition === outgoing.partition),
  );

  await using producer = caller.kafka.producer({
    // A partition can be offline for longer than a user waits.
    deliveryTimeoutMs: 2 * CALL_TIMEOUT.timeoutMs,
    requestTimeoutMs: CALL_TIMEOUT.timeoutMs,
    maxRequestSize: RECORD_BYTES_MAX,
    maxBlockMs: CALL_TIMEOUT.timeoutMs,
  });
  const { topic, partition, offset } = await producer.send(outgoing);
  return { topic, partition, offset };
}
