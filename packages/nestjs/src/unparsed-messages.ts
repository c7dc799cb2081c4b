/** A method parameter, as Nest describes it. `data` is the argument of its decorator. */
export interface Parameter {
  readonly index: number;
  readonly type: unknown;
  readonly data?: unknown;
  readonly metatype?: unknown;
  readonly pipes?: readonly unknown[];
}

/** TypeScript emits `Object` for an interface, but also for `unknown`, so that type is excluded. */
export function needsParsedMessage({ data, metatype }: Parameter): boolean {
  return typeof data === "string" || metatype === Array || isUserClass(metatype);
}

/** Returns whether a type is a class, but not a global one such as `URL`. */
export function isUserClass(type: unknown): boolean {
  return (
    typeof type === "function" &&
    /^class\b/.test(Function.toString.call(type)) &&
    // oxlint-disable-next-line no-restricted-globals -- compares classes, and does no I/O
    Reflect.get(globalThis, type.name) !== type
  );
}

/** Returns the problem if a parameter's value, after the pipes, comes from an unparsed string. */
export function unparsedProblem(
  { data, metatype }: Parameter,
  { message, value }: { readonly message: unknown; readonly value: unknown },
): string | undefined {
  // A pipe that parses messages may pass on the empty string of a tombstone.
  if (typeof message !== "string" || message === "") return undefined;

  if (typeof data === "string") {
    return value === undefined
      ? `received undefined for @Payload("${data}"), because the message is a string.`
      : undefined;
  }
  return typeof value === "string"
    ? `received a string for its parameter of type ${(metatype as { name: string }).name}.`
    : undefined;
}
