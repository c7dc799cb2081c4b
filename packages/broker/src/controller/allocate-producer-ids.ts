/**
 * Allocates producer ids in blocks. A block is committed before the broker receives it, so no id is
 * issued twice. Ids that are still unused when a broker stops are never reissued.
 */
import { codeOf } from "@naru/protocol";
import type {
  AllocateProducerIdsRequestDraft,
  AllocateProducerIdsResponse,
} from "@naru/protocol/messages/allocate-producer-ids";
import { draftRecord } from "../metadata/metadata-record.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";

/** The same block size as in Kafka. */
const PRODUCER_IDS_PER_BLOCK = 1000;

/** Allocates the next block of producer ids to a broker. */
export function allocateProducerIds(
  { image }: ControllerView,
  { brokerId, brokerEpoch }: AllocateProducerIdsRequestDraft,
): ControllerStep<AllocateProducerIdsResponse> {
  const none = { throttleTimeMs: 0, producerIdStart: 0, producerIdLen: 0 };
  if (image.brokers.get(brokerId)?.epoch !== brokerEpoch) {
    return { records: [], response: { ...none, errorCode: codeOf("STALE_BROKER_EPOCH") } };
  }
  const producerIdStart = image.nextProducerId;
  const nextProducerId = producerIdStart + PRODUCER_IDS_PER_BLOCK;
  return {
    records: [draftRecord("ProducerIdsRecord", 0, { brokerId, brokerEpoch, nextProducerId })],
    response: {
      throttleTimeMs: 0,
      errorCode: codeOf("NONE"),
      producerIdStart,
      producerIdLen: PRODUCER_IDS_PER_BLOCK,
    },
  };
}
