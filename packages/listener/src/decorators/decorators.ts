import type { Topic } from "@naru/client";
import type { AnyHandler } from "../attempts/handler-call.ts";
import type { BatchOptions, ListenerBatch, TopicBatch } from "../listener-batch.ts";
import type { Handler, HandlerFor, TopicBatchHandler } from "../listener-options.ts";
import type { MessageOf } from "../listener-record.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import type { KafkaListenerOptions } from "./kafka-listener-options.ts";
import { methodDecorator, type ListenerDecorator } from "./method-decorator.ts";

/** Makes the method the handler for batches that fill, once its object is registered. */
export function KafkaListener<T extends string | Topic = string>(
  options: Omit<KafkaListenerOptions<T>, "batch"> & { readonly batch: BatchOptions },
): ListenerDecorator<TopicBatchHandler<T>>;
/** Makes the method the handler for batches of one partition, once its object is registered. */
export function KafkaListener<T extends string | Topic = string>(
  options: KafkaListenerOptions<T> & { readonly batch: true },
): ListenerDecorator<
  (messages: readonly MessageOf<T>[], batch: ListenerBatch<T> & TopicBatch<T>) => unknown
>;
/** Makes the method the handler for these topics, once its object is registered. */
export function KafkaListener<
  T extends string | Topic = string,
  const Batch extends boolean = false,
>(
  options: KafkaListenerOptions<T> & { readonly batch?: Batch | undefined },
): ListenerDecorator<HandlerFor<T, Batch>>;
export function KafkaListener(
  options: Omit<KafkaListenerOptions, "batch">,
): ListenerDecorator<AnyHandler> {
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
