import { KafkaListener as strict, type KafkaListenerOptions } from "@naru/listener";

/**
 * Makes the method the handler for these topics. Unlike the decorator in `@naru/listener`, it does
 * not check the method's types against the topic's, because a pipe can transform the message.
 * `TypedKafkaListener` checks them.
 */
export const KafkaListener = strict as (options: KafkaListenerOptions) => MethodDecorator;

/** Like `KafkaListener`, but a parameter type that does not match the topic is a compile error. */
export const TypedKafkaListener: typeof strict = strict;
