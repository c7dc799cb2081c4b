import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeMetadataResponse,
  encodeMetadataRequest,
  type MetadataResponse,
} from "@naru/protocol/messages/metadata";

/** Brokers before Kafka 2.4 report stale leader epochs during a reassignment. */
const RELIABLE_EPOCHS_VERSION = 9;

/** Metadata for the client's cache. As in Java, unreliable leader epochs are discarded. */
export const metadataCall = apiCall(apis.Metadata, encodeMetadataRequest, (reader, version) => {
  const response = decodeMetadataResponse(reader, version);
  return version >= RELIABLE_EPOCHS_VERSION ? response : withoutLeaderEpochs(response);
});

function withoutLeaderEpochs(response: MetadataResponse): MetadataResponse {
  const topics = response.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => ({ ...partition, leaderEpoch: -1 })),
  }));
  return { ...response, topics };
}
