/** Any int64. It is a bigint only beyond 2^53, so `===` compares two ids. */
export type ProducerId = number | bigint;

/** A producer id in a response or a record batch. */
export interface ProducerIdFields {
  readonly producerId: number;
  /** Set only if the id is beyond 2^53, where `producerId` is not exact. */
  readonly exactProducerId?: bigint | undefined;
}

/** Returns the producer id of a response or a record batch without loss. */
export function producerIdOf({ producerId, exactProducerId }: ProducerIdFields): ProducerId {
  return exactProducerId ?? producerId;
}

/** The inverse of `producerIdOf`. */
export function producerIdFields(id: ProducerId): { producerId: number; exactProducerId?: bigint } {
  return typeof id === "number"
    ? { producerId: id }
    : { producerId: Number(id), exactProducerId: id };
}
