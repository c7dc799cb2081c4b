import { errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";

/** The error fields of one item in a response. */
export interface ItemResult {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** An error that a broker returned for one item. */
export class ItemError extends ProtocolError {
  /** The broker's own message, or null if it returned only a code. */
  readonly brokerMessage: string | null;

  constructor(operation: string, code: ErrorName, brokerMessage: string | null) {
    super(code, `${operation}: ${brokerMessage ?? `the broker returned ${code}.`}`);
    this.brokerMessage = brokerMessage;
  }
}

/** Returns the error of an item, with the broker's message if there is one, or undefined. */
export function errorOf(
  description: string,
  { errorCode, errorMessage }: ItemResult,
): ItemError | undefined {
  const code = errorByCode(errorCode);
  if (code === "NONE") return undefined;
  return new ItemError(description, code, errorMessage === "" ? null : (errorMessage ?? null));
}

export function throwErrorOf(description: string, result: ItemResult): void {
  const error = errorOf(description, result);
  if (error !== undefined) throw error;
}

/** How the items of a request are matched to those of its response. */
interface ItemMatcher<Item, Found extends ItemResult, Value> {
  /** Names an item, as in "topic orders". */
  readonly describe: (item: Item) => string;
  readonly resultFor: (item: Item) => Found | undefined;
  readonly valueOf: (result: Found, item: Item) => Value;
}

/** Returns the value or error of each item, in the order of the items. */
export function valuesOrErrors<Item, Found extends ItemResult, Value>(
  items: readonly Item[],
  { describe, resultFor, valueOf }: ItemMatcher<Item, Found, Value>,
): (Value | Error)[] {
  return items.map((item) => {
    const result = resultFor(item);
    if (result !== undefined) return errorOf(describe(item), result) ?? valueOf(result, item);
    return new ProtocolError(
      "UNKNOWN_SERVER_ERROR",
      `${describe(item)}: missing from the broker's response.`,
    );
  });
}
