import type { ProducerEntry } from "./producer-entry.ts";

/** A producer as DescribeProducers reports it. Unknown values are -1. */
export interface ProducerView {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  readonly currentTxnStartOffset: number;
}

/** Converts a producer's entry to its DescribeProducers form. */
export function producerView(entry: ProducerEntry): ProducerView {
  const { producerId, producerEpoch, lastSequence, lastTimestamp, coordinatorEpoch } = entry;
  const currentTxnStartOffset = entry.currentTxnFirstOffset;
  return {
    producerId,
    producerEpoch,
    lastSequence,
    lastTimestamp,
    coordinatorEpoch,
    currentTxnStartOffset,
  };
}
