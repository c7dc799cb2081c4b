import { brokerRecords } from "./brokers-image.ts";
import { configRecords } from "./configs-image.ts";
import { featureRecords } from "./features-image.ts";
import { tagsOf } from "./unsupported-records.ts";
import type { MetadataImage } from "./metadata-image.ts";
import type { MetadataRecordDraft } from "./metadata-record.ts";
import { draftRecord } from "./metadata-record.ts";
import { topicRecords } from "./topics-image.ts";

/**
 * Yields the records that reproduce an image, in the order of a Kafka snapshot: features
 * (metadata.version first), brokers and controllers, topics with their partitions, configurations,
 * client quotas, producer ids, ACLs, SCRAM credentials and delegation tokens.
 */
export function* recordsOf(image: MetadataImage): Generator<MetadataRecordDraft> {
  const { preserved } = image;
  yield* featureRecords(image.features, preserved);
  yield* brokerRecords(image.brokers, image.features.metadataVersion);
  yield* preserved.controllers.values();
  yield* topicRecords(image.topics);
  yield* configRecords(image.configs, preserved);
  yield* image.clientQuotas.records();

  if (image.nextProducerId > 0) {
    // A snapshot does not need to record which broker received the last block.
    yield draftRecord("ProducerIdsRecord", 0, {
      brokerId: -1,
      brokerEpoch: -1,
      nextProducerId: image.nextProducerId,
      unknownTaggedFields: tagsOf(preserved, { of: "producer ids" }),
    });
  }

  yield* image.acls.records();
  yield* image.scramCredentials.records();
  yield* preserved.delegationTokens.values();
}
