// Nest stores guards, pipes and roles on a method's function, so a wrapper that replaces the
// function loses them. The listener is found by its name, and would then run without its guards.
import "reflect-metadata";

/** The key under which the listener decorators record each method's functions before wrapping. */
const ORIGINALS = Symbol.for("naru.listener.originals");
const ENHANCER_LISTS = new Set<unknown>([
  "__guards__",
  "__interceptors__",
  "__pipes__",
  "__exceptionFilters__",
]);

/** Copies the metadata that wrappers have dropped to the current function of a method. */
export function restoreMetadata(instance: object, name: string): void {
  const current = Reflect.get(instance, name) as object;

  for (const original of originalsOf(instance, name)) {
    if (original === current) continue;

    for (const key of Reflect.getOwnMetadataKeys(original)) {
      const [originalValue, currentValue] = [original, current].map((each) =>
        Reflect.getMetadata(key, each),
      );
      const merged = ENHANCER_LISTS.has(key)
        ? [...new Set([...originalValue, ...(currentValue ?? [])])]
        : (currentValue ?? originalValue);
      Reflect.defineMetadata(key, merged, current);
    }
  }
}

/** As in Nest, a method that a subclass overrides inherits no metadata. */
function originalsOf(object: object, name: string): readonly object[] {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null) return [];

  return Object.hasOwn(prototype, name)
    ? (Object.getOwnPropertyDescriptor(prototype, ORIGINALS)?.value.get(name) ?? [])
    : originalsOf(prototype, name);
}
