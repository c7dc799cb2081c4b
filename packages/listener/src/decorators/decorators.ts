import type { Topic } from "@naru/client";
import type { AnyHandler } from "../attempts/handler-call.ts";
import type { BatchOptions } from "../listener-batch.ts";
import type { Handler, HandlerFor } from "../listener-options.ts";
import type { Ordering } from "../ordering-key.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import type { KafkaListenerOptions } from "./kafka-listener-options.ts";
import { methodDecorator, type ListenerDecorator } from "./method-decorator.ts";

/** Makes the method the handler for these topics, once its object is registered. */
export function KafkaListener<
  T extends string | Topic = string,
  const Batch extends boolean | BatchOptions = false,
  const Order extends Ordering = Batch extends true ? "partition" : Ordering,
>(
  options: Omit<KafkaListenerOptions<T>, "batch" | "ordering"> & {
    readonly batch?: Batch | undefined;
    readonly ordering?: Order | undefined;
  },
): ListenerDecorator<HandlerFor<T, Batch, Order>> {
  return methodDecorator({ KafkaListener: options });
}

/** Retries the method's failed records through retry topics, then dead-letters them. */
export function RetryableTopic(options: RetryableTopicOptions = {}): ListenerDecorator<AnyHandler> {
  return methodDecorator({ RetryableTopic: options });
}

/** Makes the method the dead-letter handler for its object's methods with dead-letter topics. */
export function DltHandler(): ListenerDecorator<Handler> {
  return methodDecorator({ DltHandler: true });
}
