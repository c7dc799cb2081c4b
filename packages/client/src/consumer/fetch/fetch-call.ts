import { apiCall } from "@naru/connection";
import { apis, type Writer } from "@naru/protocol";
import {
  decodeFetchResponse,
  encodeFetchRequest,
  type FetchRequestDraft,
} from "@naru/protocol/messages/fetch";

/** The first version in which the broker detects log truncation (KIP-595, Kafka 2.7). */
export const DIVERGING_EPOCH_VERSION = 12;

/** Fetch in any version. */
export const fetchCall = apiCall(apis.Fetch, encode, decodeFetchResponse);

/** Fetch for topics without an id. Version 13 replaced topic names with ids (KIP-516). */
export const fetchByNameCall = apiCall(
  { ...apis.Fetch, maxStableVersion: 12 },
  encode,
  decodeFetchResponse,
);

function encode(writer: Writer, request: FetchRequestDraft, version: number): void {
  if (version >= DIVERGING_EPOCH_VERSION) return encodeFetchRequest(writer, request, version);

  const topics = request.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => ({ ...partition, lastFetchedEpoch: -1 })),
  }));
  encodeFetchRequest(writer, { ...request, topics }, version);
}
