import { serdes, topic } from "@naru/client";
import {
  KafkaListener as strict,
  type BatchOptions,
  type KafkaListenerOptions,
} from "@naru/listener";

/** The options of `@KafkaListener` in NestJS. */
export interface NestListenerOptions extends KafkaListenerOptions {
  /**
   * Whether to parse the messages of each topic name as JSON. By default, they are parsed for a
   * parameter whose type is a class, unless a pipe other than `ValidationPipe` applies. They are
   * also parsed for a method that takes only fields, as in `@Payload("id")`.
   */
  readonly json?: boolean | undefined;
}

/** The name of every decorated method in this process, by the options of its decorator. */
export const declaredMethods = new Map<object, string>();

/** The `json` option of each decorator, by its other options. */
export const jsonOptions = new WeakMap<object, boolean>();

/**
 * Makes the method the handler for these topics. Unlike the decorator in `@naru/listener`, it does
 * not check the method's types against the topic's, because a pipe can transform the message.
 * `TypedKafkaListener` checks them.
 */
export function KafkaListener(
  options: Omit<NestListenerOptions, "batch"> & {
    readonly batch?: boolean | BatchOptions | undefined;
  },
): MethodDecorator {
  const { json = false, ...rest } = options;
  if (typeof json !== "boolean") throw new TypeError("@KafkaListener: json must be true or false.");

  const declaration = json ? { ...rest, topics: jsonTopics(rest.topics) } : rest;
  if (options.json !== undefined) jsonOptions.set(declaration, json);

  return (target, method, descriptor) => {
    (strict(declaration) as MethodDecorator)(target, method, descriptor);
    if (typeof method === "string")
      declaredMethods.set(declaration, `${target.constructor.name}.${method}`);
  };
}

/** Like `KafkaListener`, but a parameter type that does not match the topic is a compile error. */
export const TypedKafkaListener = KafkaListener as typeof strict;

function jsonTopics(topics: KafkaListenerOptions["topics"]): KafkaListenerOptions["topics"] {
  if (topics instanceof RegExp) {
    throw new TypeError(
      `@KafkaListener: json requires topic names, but topics is the pattern ${topics}. Parse its messages with a pipe.`,
    );
  }

  const value = serdes.json();
  return [topics].flat().map((each) => (typeof each === "string" ? topic(each, { value }) : each));
}
