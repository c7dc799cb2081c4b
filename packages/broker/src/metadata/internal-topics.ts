/** Stores committed offsets and group state. */
export const OFFSETS_TOPIC = "__consumer_offsets";
/** Stores the state of transactional ids and their transactions. */
export const TRANSACTION_TOPIC = "__transaction_state";
/** Stores the delivery state of share partitions. */
export const SHARE_STATE_TOPIC = "__share_group_state";

/** Returns whether a topic is one of Kafka's internal topics, which clients cannot write to. */
export function isInternalTopic(name: string): boolean {
  return name === OFFSETS_TOPIC || name === TRANSACTION_TOPIC || name === SHARE_STATE_TOPIC;
}
