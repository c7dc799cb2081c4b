/**
 * Compiles a function expression that can use the members of `scope`. Records use generated code,
 * because V8 accesses a constant property name several times faster than a variable one.
 */
export function generateFunction(source: string, scope: object): (...values: unknown[]) => unknown {
  // oxlint-disable-next-line no-implied-eval -- text from a schema enters only through `literal`
  const create = new Function(`{ ${Object.keys(scope).join()} }`, `return ${source};`);
  return create(scope);
}

/** Returns a string literal. Every name in generated code must pass through this function. */
export function literal(text: string): string {
  return JSON.stringify(text);
}

/** Caches a compiler of two types, so that a type with many uses is compiled once. */
export function memoizeByPair<Type extends object, Arguments extends unknown[], Result>(
  compile: (first: Type, second: Type) => (...rest: Arguments) => Result,
): typeof compile {
  const cache = new WeakMap<Type, WeakMap<Type, ReturnType<typeof compile>>>();
  return function cached(first, second) {
    const bySecond = cache.get(first) ?? cache.set(first, new WeakMap()).get(first)!;
    if (bySecond.has(second)) return bySecond.get(second)!;
    // A record that contains itself gets this placeholder.
    bySecond.set(second, (...rest) => cached(first, second)(...rest));
    try {
      return bySecond.set(second, compile(first, second)).get(second)!;
    } catch (error) {
      bySecond.delete(second);
      throw error;
    }
  };
}
