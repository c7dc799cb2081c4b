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
  what: string,
  { errorCode, errorMessage }: ItemResult,
): ItemError | undefined {
  const code = errorByCode(errorCode);
  if (code === "NONE") return undefined;
  return new ItemError(what, code, errorMessage === "" ? null : (errorMessage ?? null));
}

export function throwErrorOf(what: string, answer: ItemResult): void {
  const error = errorOf(what, answer);
  if (error !== undefined) throw error;
}

/** How the items of a request are matched to those of its response. */
interface Matching<Item, Found extends ItemResult, Value> {
  /** Names an item, as in "topic orders". */
  readonly what: (item: Item) => string;
  readonly answerTo: (item: Item) => Found | undefined;
  readonly valueOf: (answer: Found, item: Item) => Value;
}

/** Returns the value or error of each item, in the order of the items. */
export function valuesOrErrors<Item, Found extends ItemResult, Value>(
  items: readonly Item[],
  { what, answerTo, valueOf }: Matching<Item, Found, Value>,
): (Value | Error)[] {
  return items.map((item) => {
    const answer = answerTo(item);
    if (answer !== undefined) return errorOf(what(item), answer) ?? valueOf(answer, item);
    return new ProtocolError(
      "UNKNOWN_SERVER_ERROR",
      `${what(item)}: missing from the broker's response.`,
    );
  });
}
