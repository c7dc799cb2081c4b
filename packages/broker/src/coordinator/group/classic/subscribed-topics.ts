import { Reader } from "@naru/protocol";
import { decodeConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";
import { metadataOf, type ClassicMember } from "./classic-member.ts";

/** Version 0 is a prefix of all later versions, and only the topics are needed here. */
const READ_AS_VERSION = 0;

/**
 * Returns the topics that the members subscribe to, or undefined if a subscription cannot be
 * parsed.
 *
 * As in Kafka, the declared version is ignored, because some clients declare one version but encode
 * an older one.
 */
export function subscribedTopicsOf(
  members: Iterable<ClassicMember>,
  protocolName: string | null,
): ReadonlySet<string> | undefined {
  const topics = new Set<string>();
  try {
    for (const member of members) {
      const reader = new Reader(metadataOf(member, protocolName));
      reader.int16("version");
      const subscription = decodeConsumerProtocolSubscription(reader, READ_AS_VERSION);
      for (const topic of subscription.topics) topics.add(topic);
    }
  } catch {
    // The metadata comes from the client and may be malformed.
    return undefined;
  }
  return topics;
}
