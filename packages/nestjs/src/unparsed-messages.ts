/** A method parameter, as Nest describes it. `data` is the argument of its decorator. */
export interface Parameter {
  readonly index: number;
  readonly type: unknown;
  readonly data?: unknown;
  readonly metatype?: unknown;
}

/** TypeScript emits `Object` for an interface, but also for `unknown`, so that type is excluded. */
export function needsParsedMessage({ data, metatype }: Parameter): boolean {
  if (typeof data === "string" || metatype === Array) return true;
  return typeof metatype === "function" && /^class\b/.test(Function.toString.call(metatype));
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
