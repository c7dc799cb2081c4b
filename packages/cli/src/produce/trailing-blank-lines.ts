const SPACE = 32;
const TAB = 9;

/**
 * Drops the blank lines that follow the last text, which editors and exports often leave. A blank
 * line is therefore delayed until the next text arrives. Calls `onDropped` if there were any.
 */
export async function* withoutTrailingBlankLines(
  chunks: AsyncIterable<Uint8Array[]>,
  onDropped: (lineCount: number) => void,
): AsyncGenerator<Uint8Array[]> {
  let hasText = false;
  let delayed: Uint8Array[][] = [];

  for await (const chunk of chunks) {
    const textEnd = chunk.findLastIndex((line) => !isBlank(line)) + 1;
    hasText ||= textEnd > 0;
    const end = hasText ? textEnd : chunk.length;
    if (end > 0) {
      yield* delayed;
      delayed = [];
      yield chunk.slice(0, end);
    }
    if (end < chunk.length) delayed.push(chunk.slice(end));
  }

  if (delayed.length > 0) onDropped(delayed.flat().length);
}

function isBlank(line: Uint8Array): boolean {
  return line.every((byte) => byte === SPACE || byte === TAB);
}
