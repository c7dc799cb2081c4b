import type { Topic } from "@naru/client";
import type { ListenerOptions, ListenerTopics } from "../listener-options.ts";
import { marksOf } from "./method-decorator.ts";

/** The arguments of one `listen`, as the decorators of a method say them. */
export type DeclaredListener = readonly [
  topics: ListenerTopics<string | Topic>,
  options: ListenerOptions,
  handler: Called,
];

type Called = (...words: unknown[]) => unknown;

/** Returns the function to call for a decorated method. */
export type HandlerOf = (method: string | symbol) => Called;

/** Returns whether any method of this object or prototype has a listener decorator. */
export function isDecorated(consumer: object): boolean {
  return marksOf(consumer).size > 0;
}

/** Reads the decorators of an object, and throws where they do not go together. */
export function declaredListeners(
  consumer: object,
  handlerOf: HandlerOf = methodsOf(consumer),
): DeclaredListener[] {
  const methods = [...marksOf(consumer)];
  const faults: string[] = [];
  const dltHandlers = methods.filter(([, marks]) => marks.DltHandler).map(([name]) => name);
  if (dltHandlers.length > 1) {
    faults.push(`@DltHandler is on ${dltHandlers.map(String).join(" and ")}, expected one method.`);
  }
  const [dltHandler] = dltHandlers;
  const dead = dltHandler === undefined ? {} : { dltHandler: handlerOf(dltHandler) };
  // Where no method has retry topics of its own, the program's settings may give them to all.
  const isDeadForAll = !methods.some(([, marks]) => marks.RetryableTopic);
  const listeners: DeclaredListener[] = [];
  for (const [name, { KafkaListener, RetryableTopic }] of methods) {
    if (KafkaListener !== undefined) {
      const { topics, ...options } = KafkaListener;
      const retry = RetryableTopic === undefined ? {} : { retryableTopic: RetryableTopic };
      const own = RetryableTopic !== undefined || isDeadForAll ? dead : {};
      listeners.push([topics, { ...options, ...retry, ...own }, handlerOf(name)]);
    } else if (RetryableTopic !== undefined) {
      faults.push(`${String(name)} has @RetryableTopic, but no @KafkaListener that names a topic.`);
    }
  }
  if (methods.length === 0) faults.push("no method has @KafkaListener.");
  if (faults.length === 0) return listeners;
  throw new TypeError(`${consumer.constructor.name}: ${faults.join(" ")}`);
}

/** Looks a method up when it is called, so that a test may replace it. */
function methodsOf(consumer: object): HandlerOf {
  const methods = consumer as Readonly<Record<string | symbol, Called>>;
  return (name) =>
    (...words) =>
      methods[name]!(...words);
}
