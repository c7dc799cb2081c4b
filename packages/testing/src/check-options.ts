import { ConfigError, unknownOptions } from "@naru/config";

/** Throws if `options` is not an object, or has a property that `method` does not take. */
export function checkOptionNames(method: string, options: unknown, known: readonly string[]): void {
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw new TypeError(
      `${method}: found ${JSON.stringify(options)}, expected options: { ${known.join(", ")} }.`,
    );
  const problems = unknownOptions(method, options, known);
  if (problems.length > 0) throw new ConfigError(problems);
}

/** Throws unless each value is undefined, Infinity or an integer of at least `min`. */
export function checkIntegers(
  method: string,
  values: Readonly<Record<string, number | undefined>>,
  min = 1,
): void {
  for (const [name, value = min] of Object.entries(values)) {
    if (value === Infinity || (Number.isInteger(value) && value >= min)) continue;
    throw new TypeError(`${method}: ${name} is ${value}, expected an integer of at least ${min}.`);
  }
}
