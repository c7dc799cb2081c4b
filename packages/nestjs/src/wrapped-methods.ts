// Nest stores guards, pipes and roles on a method's function, so a wrapper that replaces the
// function loses them. The listener is found by its name, and would then run without its guards.
import "reflect-metadata";

const ORIGINALS = "naru:originals";
const ENHANCER_LISTS = new Set<unknown>([
  "__guards__",
  "__interceptors__",
  "__pipes__",
  "__exceptionFilters__",
]);

/** Records the functions of a method that a legacy decorator can see. */
export function recordOriginals(
  prototype: object,
  name: string | symbol,
  { value }: PropertyDescriptor,
): void {
  // The prototype keeps the declared function until all decorators have run.
  Reflect.defineMetadata(ORIGINALS, [value, Reflect.get(prototype, name)], prototype, name);
}

/** Copies the metadata that wrappers have dropped to the current function of a method. */
export function restoreMetadata(instance: object, name: string): void {
  const current = Reflect.get(instance, name) as object;

  for (const original of originalsOf(instance, name)) {
    if (original === current) continue;

    for (const key of Reflect.getOwnMetadataKeys(original)) {
      const [lost, kept] = [original, current].map((each) => Reflect.getMetadata(key, each));
      const merged = ENHANCER_LISTS.has(key)
        ? [...new Set([...lost, ...(kept ?? [])])]
        : (kept ?? lost);
      Reflect.defineMetadata(key, merged, current);
    }
  }
}

/** As in Nest, a method that a subclass overrides inherits no metadata. */
function originalsOf(object: object, name: string): readonly object[] {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null) return [];

  return Object.hasOwn(prototype, name)
    ? (Reflect.getOwnMetadata(ORIGINALS, prototype, name) ?? [])
    : originalsOf(prototype, name);
}
