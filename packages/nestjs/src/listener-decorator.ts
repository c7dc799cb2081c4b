import { KafkaListener as strict, type KafkaListenerOptions } from "@naru/listener";

/**
 * Makes the method the handler for these topics. Unlike the decorator in `@naru/listener`, it does
 * not check the method's types against the topic's, because a pipe can transform the message.
 */
export const KafkaListener = strict as (options: KafkaListenerOptions) => MethodDecorator;
