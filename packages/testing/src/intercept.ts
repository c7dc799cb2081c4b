/** Returns a proxy that routes each method call through `around`. `call` runs the original. */
export function intercept<Target extends object>(
  target: Target,
  around: (method: keyof Target, call: () => unknown, parameters: readonly unknown[]) => unknown,
): Target {
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== "function") return member;
      return (...parameters: unknown[]) =>
        around(name as keyof Target, () => member.apply(target, parameters), parameters);
    },
  });
}
