import {
  parseExact,
  parseJsonText,
  parseStored,
  stringifyExact,
  stringifyJson,
  stringifyStored,
} from "./exact-json.ts";
import { reviveDate, type Reviver } from "./revive.ts";

/** Converts between values and JSON text. */
export interface JsonFormat {
  readonly parse: (text: string) => unknown;
  /** `isKey` is set for a key, whose text must not depend on where it is written. */
  readonly stringify: (value: unknown, isKey?: boolean) => string;
  /** Tried in order, because each value that a reviver accepts widens its search. */
  readonly revivers: readonly Reviver[];
}

/** JavaScript prints a double below 10^21 as an integer. */
const reviveDouble: Reviver = (json) =>
  typeof json === "bigint" && String(Number(json)) === String(json)
    ? Number(json)
    : reviveDate(json);

/** A small bigint is parsed as a number. */
const reviveBigInt: Reviver = (json) =>
  Number.isSafeInteger(json) ? BigInt(json as number) : reviveDouble(json);

const reviveStoredBigInt: Reviver = (json) =>
  typeof json === "number" && /^-?\d+$/.test(String(json))
    ? BigInt(String(json))
    : reviveDate(json);

const revivers = [reviveDouble, reviveBigInt];

const number: JsonFormat = {
  parse: parseJsonText,
  stringify: (value) => JSON.stringify(value),
  revivers: [reviveDate],
};

const bigint: JsonFormat = { parse: parseExact, stringify: stringifyExact, revivers };

/** The formats of topics and of streams state, for each value of `largeIntegers`. */
export const jsonFormats = {
  default: {
    topic: { parse: parseExact, stringify: stringifyJson, revivers },
    state: {
      parse: parseStored,
      stringify: (value, isKey) => (isKey ? stringifyJson(value) : stringifyStored(value)),
      revivers: [reviveDate, reviveStoredBigInt],
    },
  },
  bigint: { topic: bigint, state: bigint },
  number: { topic: number, state: number },
} as const satisfies Record<string, JsonFormats>;

export interface JsonFormats {
  readonly topic: JsonFormat;
  readonly state: JsonFormat;
}
