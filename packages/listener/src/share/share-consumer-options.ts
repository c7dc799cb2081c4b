import type { ConsumerOptions, Kafka, ShareConsumerOptions } from "@naru/client";
import { shareDefaults } from "@naru/client/parts";

/** Returns the options of a listener's share consumer. */
export function shareConsumerOptions(
  kafka: Kafka,
  consumer: ConsumerOptions,
): ShareConsumerOptions {
  const configured = Object.entries(consumer).filter(([, value]) => value !== undefined);
  return {
    ...shareDefaults(kafka.defaults.consumer),
    // An expired lock would use up a delivery attempt. handlerTimeoutMs limits a handler instead.
    maxLockRenewalMs: Number.MAX_SAFE_INTEGER,
    ...(Object.fromEntries(configured) as typeof consumer as ShareConsumerOptions),
    shareAcknowledgementMode: "explicit",
  };
}
