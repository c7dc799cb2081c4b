import { isDecodeError, Reader } from "@naru/protocol";
import { decodeConsumerProtocolSubscription } from "@naru/protocol/messages/consumer-protocol-subscription";

/** Returns the topics in a classic member's subscription, or none if it is empty or invalid. */
export function subscribedTopicsIn(subscription: Uint8Array): string[] {
  if (subscription.length === 0) return [];

  try {
    const reader = new Reader(subscription);
    reader.int16("version");
    // Later versions only append fields.
    return decodeConsumerProtocolSubscription(reader, 0).topics;
  } catch (error) {
    if (!isDecodeError(error)) throw error;
    return [];
  }
}
