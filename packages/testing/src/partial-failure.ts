import type { InterceptedRequest } from "@naru/broker/tools";
import { codeOf, EMPTY_BYTES, type ErrorName } from "@naru/protocol";
import type { FetchRequest, FetchResponseDraft } from "@naru/protocol/messages/fetch";

type Struct = Readonly<Record<string, unknown>>;

/** The fields that hold the topics and partitions of an API's messages. */
export interface PartitionFields {
  readonly request: readonly [topics: string, partitions: string, index: string];
  readonly response: readonly [topics: string, partitions: string];
}

/** A request as two requests: one with the selected partitions, and one with all others. */
export interface SplitRequest {
  readonly fields: PartitionFields;
  readonly selected: Struct;
  readonly rest: Struct;
}

/** Splits a request by partition. Returns undefined if no partition is selected. */
export function splitRequest(
  request: InterceptedRequest,
  fields: PartitionFields,
  isSelected: (topic: string | undefined, partition: number) => boolean,
): SplitRequest | undefined {
  const body = request.body as Struct;
  const [topics, partitions, index] = fields.request;
  const [selected, rest] = [true, false].map((wantsSelected) =>
    listOf(body, topics).flatMap((topic) => {
      const name = topicNameOf(request, topic);
      const matching = listOf(topic, partitions).filter(
        (each) => isSelected(name, each[index] as number) === wantsSelected,
      );
      return matching.length === 0 ? [] : [{ ...topic, [partitions]: matching }];
    }),
  );
  if (selected?.length === 0) return undefined;
  return { fields, selected: { ...body, [topics]: selected }, rest: { ...body, [topics]: rest } };
}

/** Fails the selected partitions, and handles the others normally. */
export function failSelected(
  request: InterceptedRequest,
  { fields, selected, rest }: SplitRequest,
  error: ErrorName,
): unknown {
  const [topics, partitions] = fields.response;
  const isFetch = request.api === "Fetch";
  const errorResponse = isFetch
    ? fetchErrorResponse(selected, error)
    : request.fail(error, selected);
  return request.handle(
    isFetch ? { ...rest, maxWaitMs: 0 } : rest,
    (response: Struct | undefined) => {
      // Like Kafka, reports the failure of a Produce with acks=0 by closing the connection.
      if (response === undefined)
        return request.context.closeConnection(`a test injected ${error}`);
      const merged = new Map<string | undefined, Struct>();
      for (const topic of [
        ...listOf(response, topics),
        ...listOf(errorResponse as Struct, topics),
      ]) {
        const name = topicNameOf(request, topic);
        const all = [...listOf(merged.get(name), partitions), ...listOf(topic, partitions)];
        merged.set(name, { ...topic, [partitions]: all });
      }
      return { ...response, [topics]: [...merged.values()] };
    },
  );
}

/** The broker's own failure response has only a top-level error, which some clients ignore. */
function fetchErrorResponse(
  request: unknown,
  error: ErrorName,
): Pick<FetchResponseDraft, "responses"> {
  const failure = {
    errorCode: codeOf(error),
    highWatermark: -1,
    abortedTransactions: [],
    records: EMPTY_BYTES,
  };
  return {
    responses: (request as FetchRequest).topics.map(({ topic, topicId, partitions }) => ({
      topic,
      topicId,
      partitions: partitions.map(({ partition }) => ({ partitionIndex: partition, ...failure })),
    })),
  };
}

function listOf(struct: Struct | undefined, field: string): readonly Struct[] {
  return (struct?.[field] ?? []) as readonly Struct[];
}

function topicNameOf(
  request: InterceptedRequest,
  { name, topic, topicId }: Struct,
): string | undefined {
  return ((name ?? topic) as string | undefined) || request.topicNameOf(topicId as string);
}
