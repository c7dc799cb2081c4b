import type { KafkaListenerOptions } from "@naru/listener";

/** The key under which the listener decorators record their options for each method. */
const METADATA = Symbol.for("naru.listener.marks");

interface MethodMetadata {
  readonly KafkaListener?: KafkaListenerOptions;
  readonly DltHandler?: true;
}

/** Returns whether a method has `@DltHandler`, in its own class or in a superclass. */
export function isDltHandler(object: object, method: string): boolean {
  return decoratorMetadataOf(object).get(method)?.DltHandler === true;
}

/** Returns the options of a method's `@KafkaListener`, if it has one. */
export function listenerDeclaration(
  object: object,
  method: string,
): KafkaListenerOptions | undefined {
  return decoratorMetadataOf(object).get(method)?.KafkaListener;
}

/** Returns the options of each `@KafkaListener`. A subclass inherits the identical objects. */
export function listenerDeclarations(object: object): KafkaListenerOptions[] {
  return [...decoratorMetadataOf(object).values()].flatMap(
    ({ KafkaListener }) => KafkaListener ?? [],
  );
}

function decoratorMetadataOf(object: object | null): Map<string, MethodMetadata> {
  if (object === null) return new Map();

  const all = decoratorMetadataOf(Object.getPrototypeOf(object));
  const ownMetadata: Map<string, MethodMetadata> | undefined = Reflect.get(object, METADATA);
  for (const [method, metadata] of ownMetadata ?? [])
    all.set(method, { ...all.get(method), ...metadata });
  return all;
}
