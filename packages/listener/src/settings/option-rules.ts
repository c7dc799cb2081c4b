import { suggestKey, type ConfigProblem } from "@naru/config";

/** A validation rule for one option. */
export interface OptionRule {
  /** The expected value, as worded in an error: "an integer of at least 1". */
  readonly expected: string;
  readonly isValid: (value: unknown) => boolean;
  /** The rules for the properties of an object option. */
  readonly nestedRules?: Readonly<Record<string, OptionRule>>;
}

/** One rule for each option. A missing rule is a compile error. */
export type OptionRules<Options> = { readonly [Name in keyof Options]-?: OptionRule };

export const text: OptionRule = {
  expected: "a non-empty string",
  isValid: (value) => typeof value === "string" && value !== "",
};

export const flag: OptionRule = {
  expected: "true or false",
  isValid: (value) => typeof value === "boolean",
};

export const callback: OptionRule = {
  expected: "a function",
  isValid: (value) => typeof value === "function",
};

/** A list of error classes. */
export const classList: OptionRule = {
  expected: "a list of classes",
  isValid: (value) => Array.isArray(value) && value.every((each) => typeof each === "function"),
};

export const stringList: OptionRule = {
  expected: "a list of names",
  isValid: (value) => Array.isArray(value) && value.every((each) => text.isValid(each)),
};

export function wholeNumber(min: number): OptionRule {
  return {
    expected: `an integer of at least ${min}`,
    isValid: (value) => Number.isSafeInteger(value) && (value as number) >= min,
  };
}

export function numberAtLeast(min: number): OptionRule {
  return {
    expected: `a number of at least ${min}`,
    isValid: (value) => typeof value === "number" && value >= min,
  };
}

export function oneOf(...values: readonly string[]): OptionRule {
  return {
    expected: values.map((each) => `"${each}"`).join(" or "),
    isValid: (value) => values.includes(value as string),
  };
}

/** Returns a rule for an object with nested options. */
export function optionsOf<Options>(nestedRules: OptionRules<Options>): OptionRule {
  return { ...anyOptions, nestedRules };
}

/** Returns a rule for an option that is either a flag or an object with nested options. */
export function flagOrOptionsOf<Options>(nestedRules: OptionRules<Options>): OptionRule {
  const isValid = (value: unknown): boolean => flag.isValid(value) || anyOptions.isValid(value);
  return { expected: "true, false or an object", isValid, nestedRules };
}

/** An object whose properties are validated elsewhere. */
export const anyOptions: OptionRule = {
  expected: "an object",
  isValid: (value) => typeof value === "object" && value !== null && !Array.isArray(value),
};

interface OptionsContext {
  /** The prefix of nested options, such as "retry.". */
  readonly path?: string;
  /** Returns advice for an unknown option. Without advice, the error suggests a similar name. */
  readonly hintFor?: (name: string) => string | undefined;
}

/** Validates each option against its rule. An undefined option counts as unset. */
export function validateOptions(
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  { path = "", hintFor }: OptionsContext = {},
): ConfigProblem[] {
  const definedEntries = Object.entries(options).filter(([, value]) => value !== undefined);

  return definedEntries.flatMap(([name, value]) => {
    const key = path + name;
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined) {
      const nearest = suggestKey(name, Object.keys(rules));
      const hint = hintFor?.(name) ?? (nearest && `Did you mean ${path}${nearest}?`);
      return { key, problem: `${key} is not a known option.${hint ? ` ${hint}` : ""}` };
    }
    if (!rule.isValid(value)) {
      return { key, problem: `${key} is ${describeValue(value)}, expected ${rule.expected}.` };
    }
    return rule.nestedRules === undefined || typeof value !== "object"
      ? []
      : validateOptions(value as object, rule.nestedRules, { path: `${key}.` });
  });
}

function describeValue(value: unknown): string {
  if (typeof value === "string") return `'${value}'`;
  if (Array.isArray(value)) return "a list";
  if (typeof value === "function" || (typeof value === "object" && value !== null)) {
    return typeof value === "object" ? "an object" : "a function";
  }
  return String(value);
}
