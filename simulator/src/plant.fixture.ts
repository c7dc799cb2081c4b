import type { TestContext } from "node:test";

/** Replaces a method or getter until the test ends. `fault` receives the bound original. */
export function plant<Target extends object, Name extends keyof Target>(
  context: TestContext,
  [prototype, name]: readonly [Target, Name],
  fault: (target: Target, right: Target[Name]) => Target[Name],
): void {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name)!;
  const original = Object.defineProperty({}, name, descriptor);
  Object.defineProperty(prototype, name, {
    get(this: Target) {
      const right: unknown = Reflect.get(original, name, this);
      return fault(this, (typeof right === "function" ? right.bind(this) : right) as Target[Name]);
    },
  });
  context.after(() => Object.defineProperty(prototype, name, descriptor));
}
