/**
 * A listener's classic subscription owns no partitions of this topic, whose name is invalid. The
 * user data cannot hold a mark, because Sarama's sticky assignor rejects trailing bytes.
 */
export const LISTENER_TOPIC = "naru:listener";

/** The start of a listener's member ID in the consumer protocol. The ID stays a valid UUID. */
export const LISTENER_ID_PREFIX = "naru-lsn";
