const FRAMES = /((?:\n {4}at [^\n]*)+)/;

/** Omits the middle of a long text. A failed query can end with the reason or the parameters. */
export function shorten(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;

  const head = text.slice(0, Math.floor(lengthMax * 0.7));
  const tail = text.slice(head.length - lengthMax);
  return `${head} [${text.length - lengthMax} characters omitted] ${tail}`;
}

/** Shortens the messages in a stack trace, and keeps its frames. */
export function shortenMessages(stack: string, lengthMax: number): string {
  return stack
    .split(FRAMES)
    .map((part, index) => (index % 2 === 0 ? shorten(part, lengthMax) : part))
    .join("");
}
