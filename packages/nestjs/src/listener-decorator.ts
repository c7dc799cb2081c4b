import { KafkaListener as strict, type KafkaListenerOptions } from "@naru/listener";
import { recordOriginals } from "./wrapped-methods.ts";

/**
 * Makes the method the handler for these topics. Unlike the decorator in `@naru/listener`, it does
 * not check the method's types against the topic's, because a pipe can transform the message.
 * `TypedKafkaListener` checks them.
 */
export const KafkaListener = (options: KafkaListenerOptions): MethodDecorator => {
  const decorate = strict(options) as MethodDecorator;

  return (prototype, name, descriptor) => {
    decorate(prototype, name, descriptor);
    // A standard decorator receives no descriptor.
    if (descriptor !== undefined) recordOriginals(prototype, name, descriptor);
  };
};

/** Like `KafkaListener`, but a parameter type that does not match the topic is a compile error. */
export const TypedKafkaListener = KafkaListener as unknown as typeof strict;
