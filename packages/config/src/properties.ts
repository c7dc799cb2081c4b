/**
 * Java's properties format.
 *
 *   # comment         ! comment
 *   key = value       key: value       key value
 *   long = one, \
 *          two                         a trailing backslash continues the line, minus indentation
 *   path = C\:\\data  name = \u00e9    escapes: \t \n \r \f \\ \: \= \# \! \uXXXX
 *
 * A leading byte order mark, which editors on Windows may write, is skipped. A key without a
 * separator has an empty value. A duplicate key appears twice in the result, in order, and the
 * caller decides which to use. In Java and Naru, the last value wins.
 */
import { rejectNul } from "./decode-text.ts";

/** A key and value of a Java properties file. */
export interface Property {
  readonly key: string;
  readonly value: string;
  /** The line number of the key, starting at 1. */
  readonly line: number;
}

/** Parses a properties file. Throws with the line number if a `\u` escape is malformed. */
export function parseProperties(text: string): Property[] {
  rejectNul(text, "The properties file");
  return logicalLines(text.replace(/^\uFEFF/, "")).map(({ content, line }) => {
    const keyEnd = endOfKey(content);
    const separator = /^[ \t\f]*[=:]?[ \t\f]*/.exec(content.slice(keyEnd))?.[0] ?? "";
    return {
      key: unescape(content.slice(0, keyEnd), line),
      value: unescape(content.slice(keyEnd + separator.length), line),
      line,
    };
  });
}

interface LogicalLine {
  readonly content: string;
  readonly line: number;
}

function logicalLines(text: string): LogicalLine[] {
  const lines: LogicalLine[] = [];
  // `line` is 0 unless a line is being continued.
  let current: LogicalLine = { content: "", line: 0 };
  for (const [index, raw] of text.split(/\r\n|\r|\n/).entries()) {
    const content = raw.replace(/^[ \t\f]+/, "");
    // A continuation line is never a comment, even if it starts with # or !.
    if (current.line === 0 && /^(?:$|[#!])/.test(content)) continue;
    const isContinued = endsInBackslash(content);
    const joined = current.content + (isContinued ? content.slice(0, -1) : content);
    current = { content: joined, line: current.line === 0 ? index + 1 : current.line };
    if (isContinued) continue;
    lines.push(current);
    current = { content: "", line: 0 };
  }
  lines.push(current);
  return lines.filter(({ content }) => content !== "");
}

function endsInBackslash(content: string): boolean {
  const backslashes = /\\*$/.exec(content)?.[0].length ?? 0;
  return backslashes % 2 === 1;
}

/** Returns the index of the first unescaped separator. */
function endOfKey(content: string): number {
  for (let index = 0; index < content.length; index += 1) {
    if (content[index] === "\\") index += 1;
    else if (/[=: \t\f]/.test(content[index] ?? "")) return index;
  }
  return content.length;
}

const controlEscapes: Readonly<Record<string, string>> = { t: "\t", n: "\n", r: "\r", f: "\f" };

function unescape(content: string, line: number): string {
  return content.replace(/\\(u[\da-fA-F]{4}|[^]|$)/g, (_, escaped: string) => {
    if (escaped.length === 5) return String.fromCharCode(Number.parseInt(escaped.slice(1), 16));
    if (escaped === "u") {
      throw new Error(`line ${line}: found '\\u' without four hexadecimal digits after it.`);
    }
    return controlEscapes[escaped] ?? escaped;
  });
}
