import { suggestKey, type ConfigProblem } from "@naru/config";

/** What an option may be. */
export interface OptionRule {
  /** As an error says it: "a whole number from 1 on". */
  readonly expected: string;
  readonly holds: (value: unknown) => boolean;
  /** Where the option is an object: the rules for what is in it. */
  readonly inner?: Readonly<Record<string, OptionRule>>;
}

/** A rule for each option: one without a rule does not compile. */
export type OptionRules<Options> = { readonly [Name in keyof Options]-?: OptionRule };

export const text: OptionRule = {
  expected: "a non-empty string",
  holds: (value) => typeof value === "string" && value !== "",
};

export const flag: OptionRule = {
  expected: "true or false",
  holds: (value) => typeof value === "boolean",
};

export const callback: OptionRule = {
  expected: "a function",
  holds: (value) => typeof value === "function",
};

/** Classes of errors. */
export const classes: OptionRule = {
  expected: "a list of classes",
  holds: (value) => Array.isArray(value) && value.every((each) => typeof each === "function"),
};

export const texts: OptionRule = {
  expected: "a list of names",
  holds: (value) => Array.isArray(value) && value.every((each) => text.holds(each)),
};

export function wholeNumber(min: number): OptionRule {
  return {
    expected: `an integer of at least ${min}`,
    holds: (value) => Number.isSafeInteger(value) && (value as number) >= min,
  };
}

export function numberFrom(min: number): OptionRule {
  return {
    expected: `a number of at least ${min}`,
    holds: (value) => typeof value === "number" && value >= min,
  };
}

export function oneOf(...values: readonly string[]): OptionRule {
  return {
    expected: values.map((each) => `"${each}"`).join(" or "),
    holds: (value) => values.includes(value as string),
  };
}

/** An object with options of its own. */
export function optionsOf<Options>(inner: OptionRules<Options>): OptionRule {
  return { ...anyOptions, inner };
}

/** An object that somebody else looks into. */
export const anyOptions: OptionRule = {
  expected: "an object",
  holds: (value) => typeof value === "object" && value !== null && !Array.isArray(value),
};

/** What is wrong with each option by itself. One that is undefined counts as left out. */
export function judgeOptions(
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  path = "",
): ConfigProblem[] {
  const set = Object.entries(options).filter(([, value]) => value !== undefined);
  return set.flatMap(([name, value]) => {
    const key = path + name;
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined) {
      const nearest = suggestKey(name, Object.keys(rules));
      const hint = nearest === undefined ? "" : ` Did you mean ${path}${nearest}?`;
      return { key, problem: `${key} is not a known option.${hint}` };
    }
    if (!rule.holds(value)) {
      return { key, problem: `${key} is ${shown(value)}, expected ${rule.expected}.` };
    }
    return rule.inner === undefined ? [] : judgeOptions(value as object, rule.inner, `${key}.`);
  });
}

function shown(value: unknown): string {
  if (typeof value === "string") return `'${value}'`;
  if (Array.isArray(value)) return "a list";
  if (typeof value === "function" || (typeof value === "object" && value !== null)) {
    return typeof value === "object" ? "an object" : "a function";
  }
  return String(value);
}
