import { toUtf8 } from "@naru/config";

/**
 * Splits text into lines like Java's readLine: at a line feed, a carriage return, or both. Invalid
 * UTF-8 becomes U+FFFD. Unlike Java, it honours a byte order mark.
 */
export async function* textLines(
  input: AsyncIterable<Uint8Array>,
): AsyncGenerator<readonly string[]> {
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  let rest = "";
  /** Whether the previous chunk ended in a carriage return, so that a line feed is skipped. */
  let isAfterReturn = false;

  const linesOf = (text: string): string[] => {
    const newText = isAfterReturn && text.startsWith("\n") ? text.slice(1) : text;
    if (text !== "") isAfterReturn = text.endsWith("\r");
    const lines = (rest + newText).split(/\r\n|\r|\n/);
    rest = lines.pop() ?? "";
    return lines;
  };

  for await (const bytes of toUtf8(input)) {
    const lines = linesOf(decoder.decode(bytes, { stream: true }));
    if (lines.length > 0) yield lines;
  }

  const last = linesOf(decoder.decode());
  if (rest !== "") last.push(rest);
  if (last.length > 0) yield last;
}
