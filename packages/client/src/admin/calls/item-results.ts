import { errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";

/** What a broker says of one of the things that it was asked for. */
export interface Answer {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** An error that a broker answered for one thing. */
export class AnsweredError extends ProtocolError {
  /** What the broker itself said; null when it gave only a code. */
  readonly brokerMessage: string | null;

  constructor(what: string, code: ErrorName, brokerMessage: string | null) {
    super(code, `${what}: ${brokerMessage ?? `the broker answered ${code}.`}`);
    this.brokerMessage = brokerMessage;
  }
}

/** The error in an answer, in the broker's words where it gave some; undefined without one. */
export function errorOf(
  what: string,
  { errorCode, errorMessage }: Answer,
): AnsweredError | undefined {
  const code = errorByCode(errorCode);
  if (code === "NONE") return undefined;
  return new AnsweredError(what, code, errorMessage === "" ? null : (errorMessage ?? null));
}

export function throwErrorOf(what: string, answer: Answer): void {
  const error = errorOf(what, answer);
  if (error !== undefined) throw error;
}

/** How things are found again in a response. */
interface Matching<Item, Found extends Answer, Value> {
  /** Names an item, as in "topic orders". */
  readonly what: (item: Item) => string;
  readonly answerTo: (item: Item) => Found | undefined;
  readonly valueOf: (answer: Found, item: Item) => Value;
}

/** For each item its value or its error, in the order of the items. */
export function valuesOrErrors<Item, Found extends Answer, Value>(
  items: readonly Item[],
  { what, answerTo, valueOf }: Matching<Item, Found, Value>,
): (Value | Error)[] {
  return items.map((item) => {
    const answer = answerTo(item);
    if (answer !== undefined) return errorOf(what(item), answer) ?? valueOf(answer, item);
    return new ProtocolError(
      "UNKNOWN_SERVER_ERROR",
      `${what(item)}: the broker's response leaves it out.`,
    );
  });
}
