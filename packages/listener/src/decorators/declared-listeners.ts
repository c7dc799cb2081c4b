import type { Topic } from "@naru/client";
import type { ListenerOptions, ListenerTopics } from "../listener-options.ts";
import { decoratorMetadataOf, type MethodMetadata } from "./method-decorator.ts";

/** The arguments of a `listen` call, derived from the decorators of one method. */
export type DeclaredListener = readonly [
  topics: ListenerTopics<string | Topic>,
  options: ListenerOptions,
  handler: AnyMethod,
];

type AnyMethod = (...args: unknown[]) => unknown;

/** Returns the function to call for a decorated method. */
export type HandlerOf = (method: string | symbol) => AnyMethod;

/** Returns whether any method of this object or prototype has a listener decorator. */
export function isDecorated(consumer: object): boolean {
  return decoratorMetadataOf(consumer).size > 0;
}

/** Reads the listener decorators of an object. Throws a TypeError for an invalid combination. */
export function declaredListeners(
  consumer: object,
  handlerOf: HandlerOf = methodsOf(consumer),
): DeclaredListener[] {
  const methods = [...decoratorMetadataOf(consumer)];
  const errors: string[] = [];

  const dltHandlers = methods.filter(([, metadata]) => metadata.DltHandler).map(([name]) => name);
  if (dltHandlers.length > 1) {
    errors.push(`@DltHandler is on ${dltHandlers.map(String).join(" and ")}, expected one method.`);
  }
  const [dltHandler] = dltHandlers;
  const dltOptions = dltHandler === undefined ? {} : { dltHandler: handlerOf(dltHandler) };
  // If no method has a dead-letter topic, the shared configuration may enable one for all.
  const appliesDltToAll = !methods.some(([, metadata]) => hasDeadLetterTopic(metadata));

  const listeners: DeclaredListener[] = [];
  for (const [name, metadata] of methods) {
    const { KafkaListener, RetryableTopic } = metadata;
    if (KafkaListener !== undefined) {
      const { topics, ...options } = KafkaListener;
      const retry = RetryableTopic === undefined ? {} : { retryableTopic: RetryableTopic };
      const listenerDltHandler = hasDeadLetterTopic(metadata) || appliesDltToAll ? dltOptions : {};
      listeners.push([topics, { ...options, ...retry, ...listenerDltHandler }, handlerOf(name)]);
    } else if (RetryableTopic !== undefined) {
      errors.push(`${String(name)} has @RetryableTopic, but no @KafkaListener that names a topic.`);
    }
  }

  if (methods.length === 0) errors.push("no method has @KafkaListener.");
  if (errors.length === 0) return listeners;
  throw new TypeError(`${consumer.constructor.name}: ${errors.join(" ")}`);
}

function hasDeadLetterTopic({ KafkaListener, RetryableTopic }: MethodMetadata): boolean {
  return RetryableTopic !== undefined || Boolean(KafkaListener?.deadLetterTopic);
}

/** Resolves each method at call time, so that a test can replace it. */
function methodsOf(consumer: object): HandlerOf {
  const methods = consumer as Readonly<Record<string | symbol, AnyMethod>>;
  return (name) =>
    (...args) =>
      methods[name]!(...args);
}
