/**
 * Allocates producer ids in blocks. A block is committed before the broker receives it, so no id is
 * issued twice. Ids that are still unused when a broker stops are never reissued.
 */
import { codeOf } from "@naru/protocol";
import type {
  AllocateProducerIdsRequestDraft,
  AllocateProducerIdsResponse,
} from "@naru/protocol/messages/allocate-producer-ids";
import type { Random } from "@naru/runtime";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";

/** The same block size as in Kafka. */
const PRODUCER_IDS_PER_BLOCK = 1000;
/** Keeps the ids within 32 bits. */
const SKIPPED_BLOCKS_MAX = 1_000_000;

/**
 * Returns a record that skips a random number of blocks. A producer that outlives a cluster
 * keeps its id. If the next cluster issued that id again, it would drop records as duplicates.
 */
export function randomFirstBlock(random: Random): MetadataRecordDraft {
  const nextProducerId = (1 + random.integer(SKIPPED_BLOCKS_MAX)) * PRODUCER_IDS_PER_BLOCK;
  return draftRecord("ProducerIdsRecord", 0, { brokerId: -1, brokerEpoch: -1, nextProducerId });
}

/** Allocates the next block of producer ids to a broker. */
export function allocateProducerIds(
  { image }: ControllerView,
  { brokerId, brokerEpoch }: AllocateProducerIdsRequestDraft,
): ControllerStep<AllocateProducerIdsResponse> {
  const emptyBlock = { throttleTimeMs: 0, producerIdStart: 0, producerIdLen: 0 };
  if (image.brokers.get(brokerId)?.epoch !== brokerEpoch) {
    return { records: [], response: { ...emptyBlock, errorCode: codeOf("STALE_BROKER_EPOCH") } };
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
