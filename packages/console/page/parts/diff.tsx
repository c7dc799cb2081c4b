import { diffLines } from "diff";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";

/** Diffing takes quadratic time, so a text with more changes is shown as fully replaced. */
const CHANGED_LINES_MAX = 2_000;

/** Shows a text with its added and removed lines. */
export function Diff({ before, after }: { before: string; after: string }): VNode {
  const changes = useMemo(
    () => diffLines(before, after, { maxEditLength: CHANGED_LINES_MAX }),
    [before, after],
  ) ?? [
    { value: before, added: false, removed: true },
    { value: after, added: true, removed: false },
  ];

  return (
    <pre class="diff" tabIndex={0}>
      {changes.map(({ value, added, removed }) => {
        if (added) return <ins>{prefixLines("+", value)}</ins>;
        return removed ? (
          <del>{prefixLines("-", value)}</del>
        ) : (
          <span>{prefixLines(" ", value)}</span>
        );
      })}
    </pre>
  );
}

function prefixLines(sign: string, lines: string): string {
  return lines.replace(/[^\n]*\n/g, `${sign} $&`);
}
