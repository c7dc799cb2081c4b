import type { Kafka } from "@naru/client";
import { ConfigError, nearestKey, parseDuration, type ConfigProblem } from "@naru/config";
import { advise } from "@naru/runtime";
import { flag, numberAtLeast, text, wholeNumber, type OptionRule } from "./option-rules.ts";

/** How to parse and validate the string value of a Spring property. */
interface ValueType {
  readonly read: (value: string) => unknown;
  readonly rule: OptionRule;
}

const millisecondsOf = (value: string): number => parseDuration(value) ?? Number(value);

/** The supported value types. */
export const valueTypes = {
  text: { read: (value) => value, rule: text },
  flag: {
    read: (value) =>
      /^(?:true|on|yes|1)$/i.test(value) || (/^(?:false|off|no|0)$/i.test(value) ? false : value),
    rule: flag,
  },
  count: { read: Number, rule: wholeNumber(1) },
  factor: { read: Number, rule: numberAtLeast(0) },
  duration: {
    read: millisecondsOf,
    rule: { ...wholeNumber(0), expected: "milliseconds or a duration such as 10s" },
  },
} as const satisfies Readonly<Record<string, ValueType>>;

/**
 * Maps keys under `spring.kafka` to an option, or to a message that names the alternative if the
 * key does not apply.
 */
export type SpringKeys<Options> = Readonly<
  Record<string, readonly [option: keyof Options, kind: ValueType] | string>
>;

/**
 * Converts the properties from `fromSpring` that have one of these prefixes to options. Logs a
 * warning for each key that has no effect. Throws a ConfigError that lists all errors.
 */
export function springOptions<Options>(
  kafka: Kafka,
  keys: SpringKeys<Options>,
  prefixes: readonly string[],
): Partial<Options> {
  const options: Partial<Record<keyof Options, unknown>> = {};
  const problems: ConfigProblem[] = [];

  for (const [path, value] of Object.entries(kafka.defaults.spring ?? {})) {
    if (!prefixes.some((each) => path.startsWith(each))) continue;
    const source = `spring.kafka.${path}`;
    // Spring treats ack-mode, ackMode and ack_mode as the same key, and an empty value as unset.
    const mapping = Object.entries(keys).find(
      ([key]) => normalizeKey(key) === normalizeKey(path),
    )?.[1];
    if (mapping === undefined) {
      const nearest = nearestKey(path, Object.keys(keys));
      const hint = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
      problems.push({ key: path, source, problem: `it is not a key of Spring Boot.${hint}` });
    } else if (typeof mapping === "string") {
      advise(kafka, "NARU_CONFIGURATION", `${source} does not apply here. ${mapping}`);
    } else if (value !== "") {
      const [option, { read, rule }] = mapping;
      options[option] = read(value);
      if (rule.isValid(options[option])) continue;
      problems.push({ key: path, source, problem: `found '${value}', expected ${rule.expected}.` });
    }
  }

  if (problems.length > 0) throw new ConfigError(problems);
  return options as Partial<Options>;
}

function normalizeKey(key: string): string {
  return key.toLowerCase().replaceAll(/[^a-z\d]/g, "");
}
